#!/bin/bash
# Runs ../crash/erasure.t on a server.
on_server=1
. "$(dirname "$0")/../crash/erasure.t"
