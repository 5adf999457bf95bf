"""A SOCKS proxy that holds a backup in the middle of its reading, so that a step can happen at a known moment."""
import contextlib
import socket
import socketserver
import threading

FETCH, FIRST_FLEXIBLE_FETCH, FIRST_FETCH_WITHOUT_REPLICA = 1, 12, 15


def reads_committed(request):
    """Whether this is a fetch with read_committed, as a backup sends for the messages that it saves."""
    key, version, client_id_size = (int.from_bytes(request[at:at + 2]) for at in (0, 2, 8))
    if key != FETCH:
        return False
    body = 10 + client_id_size + (version >= FIRST_FLEXIBLE_FETCH)
    return request[body + 4 * (version < FIRST_FETCH_WITHOUT_REPLICA) + 12] == 1


class Tunnel(socketserver.StreamRequestHandler):
    disable_nagle_algorithm = True

    def handle(self):
        with contextlib.suppress(OSError, IndexError):  # Either side may close at any time.
            port = self.read_port()
            with socket.create_connection(("127.0.0.1", port)) as upstream:
                upstream.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                self.wfile.write(bytes([5, 0, 0, 1, 0, 0, 0, 0, 0, 0]))
                threading.Thread(target=self.pass_answers, args=[upstream], daemon=True).start()
                self.pass_requests(upstream, port in self.server.broker_ports)
                upstream.shutdown(socket.SHUT_RDWR)

    def read_port(self):
        self.rfile.read(self.rfile.read(2)[1])
        self.wfile.write(bytes([5, 0]))
        address_size = {1: 4, 4: 16}.get(self.rfile.read(4)[3]) or self.rfile.read(1)[0]
        return int.from_bytes(self.rfile.read(address_size + 2)[-2:])

    def pass_requests(self, upstream, is_broker):
        while data := self.rfile.read(4) if is_broker else self.rfile.read1():
            request = self.rfile.read(int.from_bytes(data)) if is_broker else b""
            if request and reads_committed(request):
                self.server.await_turn()
            upstream.sendall(data + request)

    def pass_answers(self, upstream):
        with contextlib.suppress(OSError):
            while data := upstream.recv(1 << 16):
                self.connection.sendall(data)
        with contextlib.suppress(OSError):
            self.connection.shutdown(socket.SHUT_RDWR)


class Gate(socketserver.ThreadingTCPServer):
    """Lets `passes` such fetches through, and holds the next ones until `opened` is set."""
    daemon_threads = True
    request_queue_size = 64

    def __init__(self, servers, passes):
        super().__init__(("127.0.0.1", 0), Tunnel)
        self.broker_ports = {int(each.rpartition(":")[2]) for each in servers.split(",")}
        self.passes, self.holding, self.opened = threading.Semaphore(passes), threading.Event(), threading.Event()
        self.setting = f"samsa.proxy=socks5://127.0.0.1:{self.server_address[1]}\n"
        threading.Thread(target=self.serve_forever, args=[0.02], daemon=True).start()

    def await_turn(self):
        if not self.passes.acquire(blocking=False):
            self.holding.set()
            self.opened.wait()

    def __exit__(self, *error):
        self.opened.set()
        self.shutdown()
        super().__exit__(*error)
