// How long the window's event loop is busy while somebody reads messages of many megabytes: the real window, on the
// screen that DISPLAY names, on a real cluster.
//
//   interface-turns -b SERVERS [--only NAME] [--topic NAME]
//
// Writes large messages of several kinds to a topic of its own, opens each by mouse, shows it as fields, text and hex,
// scrolls, expands, searches, copies and compares. Each line is a message, each column the longest turn of the
// interface thread in milliseconds of its own processor time, which does not depend on what else the machine does; then
// the longest of all, and whose event it was. tests/bench/window large makes cluster and screen.
#include "tests/bench/watched_application.h"
#include "tests/support/rdkafka_topic.h"
#include "tests/ui/connections/desk.h"
#include "ui/messages/message_view.h"
#include "ui/widgets/fields.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QPlainTextEdit>
#include <QThreadPool>
#include <QTimer>
#include <QTreeWidget>
#include <csignal>
#include <cstdio>

using namespace Qt::StringLiterals;
using namespace tests::bench;

namespace {

constexpr int kQuietMs = 400; ///< nothing but small turns for so long: what was asked for is done

struct Message {
    const char* name;
    QByteArray value;
    QByteArray key = {};
    QByteArray header = {};
};

QByteArray numbers(int count) {
    QByteArray all = "[";
    for (int i = 0; i < count; ++i)
        all += (i > 0 ? "," : "") + QByteArray::number(i * 7);
    return all + ']';
}

QList<Message> messages() {
    QByteArray rows = "{\"rows\":[", members = "{", log, xml = "<?xml version=\"1.0\"?><orders>", binary,
               pack("\xdd\x00\x03\x0d\x40", 5), nested;
    for (int i = 0; i < 110'000; ++i)
        rows +=
            (i > 0 ? ",{\"i\":" : "{\"i\":") + QByteArray::number(i) + ",\"text\":\"" + QByteArray(110, 'x') + "\"}";
    for (int i = 0; i < 200'000; ++i) {
        members += (i > 0 ? ",\"field" : "\"field") + QByteArray::number(i) + "\":" + QByteArray::number(i);
        pack += static_cast<char>(i % 100); // small integers of MessagePack
    }
    for (int i = 0; log.size() < 20'000'000; ++i)
        log += "2026-01-31 14:00:00 INFO order " + QByteArray::number(i) + " shipped to customer " +
               QByteArray::number(i % 977) + '\n';
    while (xml.size() < 5'000'000)
        xml += "<order id=\"1\"><total>612</total></order>";
    for (int i = 0; i < 4'000'000; ++i)
        binary += static_cast<char>(i * 2654435761U >> 24);
    for (int i = 0; i < 30'000; ++i)
        nested += (i > 0 ? "," : "") + QByteArray("{\"id\":") + QByteArray::number(i) +
                  ",\"lines\":[{\"sku\":\"a\",\"n\":1},{\"sku\":\"b\",\"n\":2}]}";
    return {{"small", "{\"total\":612,\"customer\":\"anna\"}", "o-1"},
            {"JSON, 14 MB", rows + "]}"},
            {"JSON, 200,000 numbers", numbers(200'000)},
            {"JSON, 200,000 members", members + '}'},
            {"JSON, 30,000 objects", '[' + nested + ']'},
            {"one line of 5 MB", QByteArray(5'000'000, 'x')},
            {"log of 20 MB", log},
            {"XML in a line of 5 MB", xml + "</orders>"},
            {"bytes, 4 MB", binary},
            {"MessagePack, 200,000", pack},
            {"key and header of 1 MB", "{\"a\":1}", numbers(140'000), QByteArray(1'000'000, 'h')}};
}

void write(const QString& servers, const QByteArray& topic, const QList<Message>& all) {
    char reason[256];
    auto* config = rd_kafka_conf_new();
    rd_kafka_conf_set(config, "bootstrap.servers", servers.toUtf8().constData(), reason, sizeof reason);
    rd_kafka_conf_set(config, "message.max.bytes", "40000000", reason, sizeof reason);
    auto* producer = rd_kafka_new(RD_KAFKA_PRODUCER, config, reason, sizeof reason);
    if (producer == nullptr || !tests::createTopic(producer, topic.constData(), 1, {{"max.message.bytes", "41000000"}}))
        die("the topic cannot be made");
    for (const auto& one : all) {
        rd_kafka_headers_t* headers = rd_kafka_headers_new(1);
        rd_kafka_header_add(headers, "trace", -1, one.header.constData(), one.header.size());
        if (rd_kafka_producev(
                producer, RD_KAFKA_V_TOPIC(topic.constData()), RD_KAFKA_V_PARTITION(0),
                RD_KAFKA_V_KEY(one.key.constData(), static_cast<std::size_t>(one.key.size())),
                RD_KAFKA_V_VALUE(const_cast<char*>(one.value.constData()), static_cast<std::size_t>(one.value.size())),
                RD_KAFKA_V_HEADERS(headers), RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY),
                RD_KAFKA_V_END) != RD_KAFKA_RESP_ERR_NO_ERROR)
            die("a message is not taken");
        if (rd_kafka_flush(producer, kWaitTimeoutMs) != RD_KAFKA_RESP_ERR_NO_ERROR)
            die("a message is not written");
    }
    rd_kafka_destroy(producer);
}

class Reader {
public:
    Reader(Watched& application, tests::Desk& desk, ui::messages::MessageView* view)
        : m_application(application)
        , m_desk(desk)
        , m_view(view) {}

    void read(const Message& message, int row) {
        std::printf("%-24s", message.name);
        show(0);
        step([&] { m_view->choose(m_view->window()->row(row).partition, m_view->window()->row(row).offset); });
        auto* tree = m_desk.main().findChild<QTreeWidget*>();
        step([&] {
            tree->setFocus();
            tree->setCurrentItem(tree->topLevelItem(0));
            QTest::keyClick(tree, Qt::Key_Asterisk);
        });
        step([&] { QTest::keyClick(tree, Qt::Key_End); });
        step([&] {
            QTest::keyClick(tree, Qt::Key_Home);
            QTest::keyClick(tree, Qt::Key_End);
            QTest::keyClick(tree, Qt::Key_C, Qt::ControlModifier);
        });
        step([&] { show(1); });
        auto* text = m_desk.main().findChild<QPlainTextEdit*>();
        step([&] {
            text->setFocus();
            QTest::keyClick(text, Qt::Key_End, Qt::ControlModifier);
        });
        step([&] {
            for (auto* action : text->parentWidget()->findChildren<QAction*>())
                if (action->isVisible() && action->text() == u"Show more"_s)
                    action->trigger();
        });
        step([&] { show(2); });
        step([&] { show(0); });
        step([&] { m_desk.action("messages.copy")->trigger(); });
        step([&] { // with the first one
            m_view->choose(m_view->window()->row(0).partition, m_view->window()->row(0).offset);
            m_desk.action("messages.compare")->trigger();
            m_view->choose(m_view->window()->row(row).partition, m_view->window()->row(row).offset);
            m_desk.action("messages.compare")->trigger();
        });
        step([&] {
            if (auto* dialog = m_desk.dialog())
                dialog->dismiss();
        });
        std::printf("\n");
        std::fflush(stdout);
    }

private:
    void show(int how) {
        for (auto* choice : m_desk.main().findChildren<ui::widgets::SegmentedChoice*>())
            if (choice->accessibleName() == u"How the value is shown"_s) {
                choice->setCurrent(how);
                emit choice->chosen(how);
            }
    }
    template <class Act>
    void step(Act&& act) {
        m_application.take();
        QTimer::singleShot(0, &m_application, [&] { act(); });
        m_application.sinceBusy.restart();
        waitFor(
            [this] {
                return m_application.sinceBusy.elapsed() > kQuietMs &&
                       QThreadPool::globalInstance()->activeThreadCount() == 0;
            },
            "it does not come to rest");
        std::printf(" %7.1f", m_application.take());
        std::fflush(stdout);
    }
    Watched& m_application;
    tests::Desk& m_desk;
    ui::messages::MessageView* m_view;
};

} // namespace

int main(int argc, char** argv) {
    ::signal(SIGPIPE, SIG_IGN); // as the programs do
    Watched application(argc, argv);
    QMap<QString, QString> given;
    const auto arguments = QCoreApplication::arguments();
    for (int i = 1; i + 1 < arguments.size(); i += 2)
        given.insert(arguments[i], arguments[i + 1]);
    if (!given.contains(u"-b"_s))
        die("-b SERVERS is needed");
    const auto all = messages();
    const QString topic = given.value(u"--topic"_s, u"large-messages"_s);
    write(given[u"-b"_s], topic.toUtf8(), all);

    QTemporaryDir home;
    tests::Desk desk(home.path());
    models::connections::ConnectionProfile profile;
    profile.name = u"bench"_s;
    profile.config.bootstrapServers = given[u"-b"_s];
    const QString key = desk.services->connections->save(profile);
    desk.main().go({key, u"messages"_s, topic, {}});
    ui::messages::MessageView* view = nullptr;
    waitFor(
        [&] {
            for (auto* one : desk.main().findChildren<ui::messages::MessageView*>())
                if (one->isVisible() && one->window()->rowCount() == all.size())
                    view = one;
            return view != nullptr;
        },
        "the messages do not come");
    std::printf("longest turn in ms:     %8s%8s%8s%8s%8s%8s%8s%8s%8s%8s%8s%8s\n", "open", "expand", "end", "copy",
                "text", "end", "more", "hex", "fields", "whole", "compare", "close");
    application.longestEver = 0;
    Reader reader(application, desk, view);
    for (int row = 0; row < all.size(); ++row)
        if (!given.contains(u"--only"_s) || QString::fromUtf8(all[row].name).contains(given[u"--only"_s]))
            reader.read(all[row], row);
    std::printf("longest of all: %.1f ms, for %s\n", application.longestEver, application.longestWho.constData());
    std::fflush(stdout);
    std::_Exit(0); // what is still read is not waited for
}
