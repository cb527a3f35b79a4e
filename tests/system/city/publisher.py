#!/usr/bin/python3
"""publisher.py PIPE CODE… - a province's publisher, with the socket CODE.pub for each county.

Each line of the pipe is a county's code, a space and an event, which goes to that county's socket.
As with any PUB socket, it is lost if nobody is subscribed. Prints "CODE joined" and "CODE left"
when a county's subscription begins and ends, and "CODE lost" for each event without a subscriber.
"""
import os
import sys

import zmq

pipe = os.open(sys.argv[1], os.O_RDONLY)
context = zmq.Context()
poller = zmq.Poller()
poller.register(pipe, zmq.POLLIN)
sockets = {}
for code in sys.argv[2:]:
    sockets[code] = context.socket(zmq.XPUB)  # a PUB socket that sees its subscribers
    sockets[code].sndhwm = 0  # a county that is merely slow loses nothing
    sockets[code].bind(f"ipc://{code}.pub")
    poller.register(sockets[code], zmq.POLLIN)

subscribed = set()
unfinished = b""
while True:
    ready = dict(poller.poll())
    for code, socket in sockets.items():
        if socket in ready:
            has_joined = socket.recv()[0] == 1
            (subscribed.add if has_joined else subscribed.discard)(code)
            print(code, "joined" if has_joined else "left", flush=True)
    if pipe in ready:
        data = os.read(pipe, 65536)
        if not data:
            break
        *lines, unfinished = (unfinished + data).split(b"\n")
        for line in lines:
            code, event = line.decode().split(" ", 1)
            sockets[code].send_string(event)
            if code not in subscribed:
                print(code, "lost", flush=True)
