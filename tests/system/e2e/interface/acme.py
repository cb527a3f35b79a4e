"""acme.py PORT KEY - the SMS platform that the guide's page on gateway profiles invents.

It checks the signature, reports each text as delivered, and replies to a test as a person would.
"""
import hmac
import json
import re
import sys
import urllib.request
from http.server import BaseHTTPRequestHandler, HTTPServer


def call_back(url: str, body: object) -> None:
    headers = {"Content-Type": "application/json"}
    urllib.request.urlopen(urllib.request.Request(url, json.dumps(body).encode(), headers)).close()


class Acme(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        signed = self.headers["X-Time"].encode() + b"." + body
        expected = hmac.new(sys.argv[2].encode(), signed, "sha256").hexdigest()
        is_signed = self.headers["X-Sign"] == expected
        answer = json.dumps({"code": 0, "sid": "s1"} if is_signed else {"code": 101}).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(answer)))
        self.end_headers()
        self.wfile.write(answer)
        sms = json.loads(body)
        report = {"ref": sms["ref"], "sid": "s1", "status": "DELIVRD"}
        call_back(sms["notify"], {"reports": [report]})
        for code in re.findall(r"\d{6}", sms["content"]):
            call_back(sms["notify"].replace("/report/", "/reply/"),
                      {"id": sms["ref"], "phone": sms["phone"], "content": f"TEST {code}"})


HTTPServer(("127.0.0.1", int(sys.argv[1])), Acme).serve_forever()
