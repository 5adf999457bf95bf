"""A SOCKS proxy that delays a client's requests, and counts their round trips."""
import contextlib
import fcntl
import os
import queue
import socket
import socketserver
import threading
import time


class Trips:
    """The longest chain of round trips that has reached a broker."""
    done, lock = 0, threading.Lock()

    @classmethod
    def reach(cls, number):
        with cls.lock:
            cls.done = max(cls.done, number)


def deliver_late(held, broker):
    with contextlib.suppress(OSError):
        for due, number, data in iter(held.get, None):
            time.sleep(max(0, due - time.monotonic()))
            Trips.reach(number)
            broker.sendall(data)
        broker.shutdown(socket.SHUT_RDWR)


def pass_on(broker, client):
    """Responses stay in the kernel, so that the proxy costs little."""
    reader, writer = os.pipe()
    fcntl.fcntl(writer, fcntl.F_SETPIPE_SZ, 1 << 20)
    with contextlib.suppress(OSError):
        while count := os.splice(broker.fileno(), writer, 1 << 20):
            while count:
                count -= os.splice(reader, client.fileno(), count)
    os.close(reader)
    os.close(writer)


class Proxy(socketserver.StreamRequestHandler):
    rbufsize, disable_nagle_algorithm = 0, True
    delay = 0.0

    def take(self, count):
        return self.request.recv(count, socket.MSG_WAITALL)

    def handle(self):
        self.take(self.take(2)[1])
        self.request.sendall(b"\5\0")
        self.take({1: 4, 4: 16}.get(self.take(4)[3]) or self.take(1)[0])  # Every broker is on this machine.
        with socket.create_connection(("127.0.0.1", int.from_bytes(self.take(2), "big"))) as broker:
            broker.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            number = Trips.done + 1
            time.sleep(self.delay)
            Trips.reach(number)
            self.request.sendall(b"\5\0\0\1" + bytes(6))
            held = queue.SimpleQueue()
            threads = [threading.Thread(target=deliver_late, args=(held, broker), daemon=True),
                       threading.Thread(target=pass_on, args=(broker, self.request), daemon=True)]
            for thread in threads:
                thread.start()
            with contextlib.suppress(OSError):
                while data := self.request.recv(1 << 20):
                    held.put((time.monotonic() + self.delay, Trips.done + 1, data))
            held.put(None)
            for thread in threads:
                thread.join()


def start_proxy():
    """Returns its URL."""
    proxy = socketserver.ThreadingTCPServer(("127.0.0.1", 0), Proxy)
    proxy.daemon_threads = True
    threading.Thread(target=proxy.serve_forever, daemon=True).start()
    return f"socks5://127.0.0.1:{proxy.server_address[1]}"
