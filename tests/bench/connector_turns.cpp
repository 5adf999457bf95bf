// The Connectors page with 600 connectors on a stand-in worker: the requests that list them, and the longest turns of
// the interface thread in milliseconds of its own processor time. It exits with 1 if the list takes more than one
// request, or a turn more than 16 ms while the list scrolls or refreshes.
#include "tests/bench/watched_application.h"
#include "tests/support/fake_connect.h"
#include "tests/ui/connect/connect_window.h"

#include <csignal>

using namespace Qt::StringLiterals;
using namespace tests::bench;

namespace {

constexpr int kConnectors = 600;
constexpr double kFrameMs = 16;

/// Presses the key once in each turn of waitFor(), which leaves time to paint.
void press(QWidget* table, Qt::Key key, int times) {
    waitFor(
        [&] {
            QTest::keyClick(table, key);
            return --times == 0;
        },
        "the keys take too long");
}

} // namespace

int main(int argc, char** argv) {
    ::signal(SIGPIPE, SIG_IGN);
    Watched application(argc, argv);
    ui::theme::install(ui::theme::make(ui::theme::Scheme::Light));
    tests::FakeConnect worker;
    worker.addMany(kConnectors);
    const auto lists = [&worker] { return worker.requests().filter(u"/connectors?"_s).size(); };
    const tests::RefusingPort kafka;
    QTemporaryDir home;
    tests::ConnectWindow window(home.path());
    window.main().resize(1440, 900);
    window.connectTo(kafka.address(), {{u"main"_s, worker.url()}});
    waitFor([&] { return window.rows() == kConnectors; }, "the connectors do not come");
    const auto requests = lists();
    waitFor([&] { return application.sinceBusy.elapsed() > 500; }, "the window does not come to rest");
    std::printf("%d connectors in %d request(s); opening the window and the page: %.1f ms\n", kConnectors,
                static_cast<int>(requests), application.take());

    double longest = 0;
    const auto report = [&](const char* what) {
        const double turn = application.take();
        longest = std::max(longest, turn);
        std::printf("longest turn, %s: %.1f ms\n", what, turn);
    };
    press(window.table(), Qt::Key_Down, 150);
    report("by rows");
    press(window.table(), Qt::Key_PageDown, 30);
    press(window.table(), Qt::Key_PageUp, 40);
    report("by pages");
    worker.failTask(u"connector-0300"_s, 0, tests::FakeConnect::jsonTrace());
    waitFor([&] { return window.pill() == u"13 failed" && application.sinceBusy.elapsed() > 500; },
            "it does not refresh");
    report("a refresh with a new failure");
    std::fflush(stdout);
    home.remove();
    std::_Exit(requests == 1 && longest <= kFrameMs ? 0 : 1);
}
