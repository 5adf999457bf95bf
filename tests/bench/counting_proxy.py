"""A SOCKS proxy that counts the Kafka requests and the bytes of a client."""
import contextlib
import socket
import socketserver
import threading


class Connection(socketserver.StreamRequestHandler):
    server: CountingProxy

    def handle(self) -> None:
        self.rfile.read(self.rfile.read(2)[1])
        self.wfile.write(b"\5\0")
        kind = self.rfile.read(4)[3]
        host = socket.inet_ntoa(self.rfile.read(4)) if kind == 1 else self.rfile.read(self.rfile.read(1)[0]).decode()
        port = int.from_bytes(self.rfile.read(2))
        with socket.create_connection((host, port)) as broker, contextlib.suppress(OSError):
            self.wfile.write(b"\5\0\0\1" + bytes(6))
            threading.Thread(target=self.pass_responses, args=(broker,), daemon=True).start()
            while size := self.rfile.read(4):
                request = size + self.rfile.read(int.from_bytes(size))
                broker.sendall(request)
                self.server.count(1, len(request))

    def pass_responses(self, broker: socket.socket) -> None:
        with contextlib.suppress(OSError):
            while data := broker.recv(1 << 20):
                self.connection.sendall(data)
                self.server.count(0, len(data))


class CountingProxy(socketserver.ThreadingTCPServer):
    """It serves from the moment that it is made. `traffic` has the bytes of both directions."""

    daemon_threads = True

    def __init__(self, port: int = 0) -> None:
        super().__init__(("127.0.0.1", port), Connection)
        self.url = f"socks5://127.0.0.1:{self.server_address[1]}"
        self.requests = 0
        self.traffic = 0
        self.lock = threading.Lock()
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def count(self, requests: int, traffic: int) -> None:
        with self.lock:
            self.requests += requests
            self.traffic += traffic
