"""The fixtures and the marker."""
from collections.abc import Generator, Iterator, Sequence

import pytest

from .cluster import Cluster

_CHECKED = pytest.StashKey[Cluster]()


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--samsa-checkup", action="store_true",
                     help="fail a test that uses the samsa fixture if the check-up finds an error")


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "samsa(*arguments, checkup=False): the arguments of `samsa cluster serve` for "
                                       "this test's cluster, and whether an error in the check-up fails the test")


@pytest.fixture(scope="session")
def samsa_arguments() -> Sequence[str]:
    """The arguments of `samsa cluster serve` for tests without a marker. Override it to fork a prepared cluster."""
    return ()


@pytest.fixture
def samsa(request: pytest.FixtureRequest, samsa_arguments: Sequence[str]) -> Iterator[Cluster]:
    """A Kafka cluster that only this test uses."""
    markers = list(request.node.iter_markers("samsa"))  # The closest one comes first.
    if unknown := {key for marker in markers for key in marker.kwargs} - {"checkup"}:
        raise TypeError(f"the samsa marker takes words such as '--brokers', '1' and checkup=, not {sorted(unknown)}")
    arguments = next((marker.args for marker in markers if marker.args), samsa_arguments)
    checkup = next((marker.kwargs["checkup"] for marker in markers if marker.kwargs),
                   request.config.getoption("--samsa-checkup"))
    with Cluster(*map(str, arguments)) as cluster:
        if cluster.call("status")["engine"] == "samsa":  # Apache Kafka has no check-up.
            cluster.observe()
        if checkup:
            request.node.stash[_CHECKED] = cluster
        yield cluster


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item: pytest.Item) -> Generator[None, None, None]:
    """Runs the check-up as part of the test, so that it counts as a failure and not as an error in teardown."""
    yield
    if _CHECKED in item.stash:
        item.stash[_CHECKED].assert_checkup_passes()
