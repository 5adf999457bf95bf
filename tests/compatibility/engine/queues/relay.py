"""A network in front of a cluster's brokers that can deliver requests late. It changes no byte.

The lab cannot do this: `hold` spares the requests of brokers, and `cut` drops a request when its sender gives up.
"""
import concurrent.futures
import contextlib
import socket
import threading

from rig import PATIENCE, wait
from wire import Codec, schema


def frames(connection):
    with contextlib.suppress(OSError), connection.makefile("rb") as stream:
        while size := stream.read(4):
            yield size + stream.read(int.from_bytes(size))


def hang_up(connection):
    """Unlike closing, this wakes the thread that waits on the socket."""
    with contextlib.suppress(OSError):
        connection.shutdown(socket.SHUT_RDWR)


def spawn(target, *arguments):
    threading.Thread(target=target, args=arguments, daemon=True).start()


class Relay(contextlib.ExitStack):
    """The brokers must advertise its ports. While `holding` is set, it holds back the requests of one API."""

    def __init__(self, brokers, api):
        super().__init__()
        self.key, _, self.response = schema(api)
        self.holding, self.held, self.released = False, [], threading.Event()
        self.listeners = wait("consecutive ports are free", lambda: self.listen(brokers))
        self.first_port = self.listeners[0].getsockname()[1]

    def listen(self, count):
        with contextlib.suppress(OSError, OverflowError), contextlib.ExitStack() as stack:
            listeners, port = [], 0
            for _ in range(count):
                listeners.append(stack.enter_context(socket.create_server(("127.0.0.1", port))))
                stack.callback(hang_up, listeners[-1])
                port = listeners[-1].getsockname()[1] + 1
            self.push(stack.pop_all())
            return listeners
        return None

    def forward_to(self, ports):
        for listener, port in zip(self.listeners, ports, strict=True):
            spawn(self.accept, listener, port)

    def accept(self, listener, port):
        with contextlib.suppress(OSError):
            while True:
                spawn(self.pass_requests, listener.accept()[0], port)

    def pass_requests(self, sender, port):
        with contextlib.suppress(OSError), sender, socket.create_connection(("localhost", port)) as broker:
            awaited = {}  # The key is a correlation ID.
            spawn(self.pass_responses, broker, sender, awaited)
            for frame in frames(sender):
                if self.holding and int.from_bytes(frame[4:6]) == self.key:
                    awaited[frame[8:12]] = answer = concurrent.futures.Future()
                    self.held.append(answer)
                    self.released.wait()
                broker.sendall(frame)
            concurrent.futures.wait(awaited.values(), PATIENCE)
            hang_up(broker)

    def pass_responses(self, broker, sender, awaited):
        for frame in frames(broker):
            if answer := awaited.get(frame[4:8]):
                answer.set_result(Codec(self.response, 0, frame[9:]).decode(self.response))
            with contextlib.suppress(OSError):
                sender.sendall(frame)
        hang_up(sender)

    def release(self):
        """Delivers what was held, and returns the responses."""
        self.released.set()
        return [answer.result(PATIENCE) for answer in self.held]
