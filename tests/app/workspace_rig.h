#pragma once
// The real window on small local clusters, for tests of tabs. Whatever does not happen in time throws tests::Stuck.

#include "models/topics/create_topic.h"
#include "tests/app/counting_user.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "ui/messages/message_view.h"
#include "ui/messages/messages_page.h"

#include <QTranslator>

inline void initTranslationResources() {
    Q_INIT_RESOURCE(samsa_translations);
}

namespace tests {

using namespace Qt::StringLiterals;

#define REQUIRE(...) ((__VA_ARGS__) ? void() : throw tests::Stuck{QStringLiteral(#__VA_ARGS__)})

class WorkspaceRig {
public:
    WorkspaceRig() {
        ui::theme::install(ui::theme::make(ui::theme::Scheme::Light));
        initTranslationResources();
        REQUIRE(m_english.load(u":/samsa/translations/samsa_en.qm"_s));
        QCoreApplication::installTranslator(&m_english);
        qputenv("SAMSA_BROKER", SAMSA_BROKER_PATH);
    }

    /// Starts a cluster of one broker, and returns its key. Call it before openWindow().
    QString startCluster(const QString& name) {
        const auto started = samsa(u"cluster up %1 --brokers 1 --json --port %2 --set offsets.topic.num.partitions=1 "
                                   "--set transaction.state.log.num.partitions=1"_s.arg(name)
                                       .arg(ClusterHome::freePorts())
                                       .split(u' '));
        if (started.code != 0)
            throw Stuck{QString::fromUtf8(started.err)};
        const QString key = models::workbench::Services::localKey(name);
        m_servers.insert(key, started.json()[u"bootstrapServers"_s].toString());
        return key;
    }
    void openWindow() {
        m_desk = std::make_unique<Desk>(m_home.path());
        main().resize(1440, 900);
    }
    /// Quits, and starts from what is on disk.
    void restart() {
        for (const auto& cluster : m_servers.keys()) // No query is saved while a cluster's rules are unknown.
            UNTIL(services().masks(cluster) && services().masks(cluster)->isLoaded());
        main().closeNow();
        m_desk->window.reset();
        m_desk->services.reset();
        m_desk->state.reset();
        m_desk->services = std::make_unique<models::workbench::Services>();
        m_desk->state = std::make_unique<ui::shell::WindowState>(path(u"window.json"_s));
        m_desk->window = std::make_unique<app::desktop::Window>(services(), *m_desk->state, *m_desk->appearance);
        main().show();
        main().activateWindow();
        m_desk->window->start(std::nullopt);
    }

    [[nodiscard]] const QTranslator& english() const { return m_english; }
    Desk& desk() { return *m_desk; }
    ui::shell::MainWindow& main() { return m_desk->main(); }
    models::workbench::Services& services() { return *m_desk->services; }
    [[nodiscard]] QString servers(const QString& cluster) const { return m_servers.value(cluster); }
    [[nodiscard]] QString path(const QString& name) const { return m_home.path() + u'/' + name; }

    void connectTo(const QString& cluster) {
        UNTIL(services().session(cluster));
        const auto* session = services().session(cluster);
        UNTIL(services().connectTo(cluster),
              session->state() == models::session::SessionState::Connected && session->topics());
    }
    /// Makes a change without using the window.
    void apply(const QString& cluster, const models::operations::Change& change) {
        connectTo(cluster);
        QObject receiver;
        std::optional<models::Result<models::changes::Applied>> outcome;
        auto* service = services().changes(cluster);
        service->plan(change, &receiver, [&](const models::Result<models::operations::Plan>& plan) {
            if (plan)
                service->apply(*plan, &receiver, [&](const auto& result) { outcome = result; });
            else
                outcome = std::unexpected(plan.error());
        });
        UNTIL(outcome);
        if (!*outcome)
            throw Stuck{outcome->error().toString()};
    }
    /// Each of the `lines` is a key, a tab and a value.
    void createTopic(const QString& cluster, const QString& topic, int partitions, const QByteArray& lines = {}) {
        apply(cluster, models::topics::CreateTopic{{topic, partitions, 1, {}}});
        if (!lines.isEmpty())
            kcat(cluster, {u"-P"_s, u"-K"_s, u"\t"_s, u"-t"_s, topic}, lines);
    }
    QByteArray kcat(const QString& cluster, const QStringList& arguments, const QByteArray& input = {}) const {
        const auto outcome = run(u"kcat"_s, QStringList{u"-b"_s, servers(cluster)} + arguments, input);
        if (outcome.code != 0)
            throw Stuck{u"kcat: "_s + QString::fromUtf8(outcome.err)};
        return outcome.out;
    }

    ui::shell::Action* action(const QString& id) { return m_desk->window->actions().find(id); }
    void trigger(const QString& id) {
        waitUntil(id + u" is enabled"_s, [&] { return action(id) != nullptr && action(id)->isEnabled(); });
        action(id)->trigger();
    }
    /// The visible widgets of the dialog, or else of the page, that have this accessible name.
    template <class Widget>
    QList<Widget*> all(const QString& name) {
        const QWidget* root = m_desk->dialog() != nullptr ? static_cast<QWidget*>(m_desk->dialog()) : main().page();
        auto found = root->findChildren<Widget*>();
        found.removeIf([&name](const Widget* each) { return !each->isVisible() || each->accessibleName() != name; });
        return found;
    }
    template <class Widget>
    Widget* find(const QString& name) {
        return waitUntil(name, [&] { return all<Widget>(name).value(0); });
    }
    void type(const QString& name, const QString& text) {
        auto* field = find<QLineEdit>(name);
        field->setFocus();
        field->selectAll();
        QTest::keyClick(field, Qt::Key_Delete);
        QTest::keyClicks(field, text);
        if (auto* suggestions = QApplication::activePopupWidget())
            suggestions->close();
    }
    void choose(const QString& name, const QString& entry) {
        auto* box = find<QComboBox>(name);
        UNTIL(box->findText(entry, Qt::MatchStartsWith) >= 0);
        const QPointer alive(box);
        box->setCurrentIndex(box->findText(entry, Qt::MatchStartsWith));
        emit box->activated(box->currentIndex());
        if (alive)
            emit box->textActivated(box->currentText());
    }
    ui::messages::MessageView* list() {
        const auto* page = qobject_cast<ui::messages::MessagesPage*>(main().page());
        REQUIRE(page != nullptr);
        return page->shownView();
    }
    /// The labels and pills on screen.
    QString text() { return CountingUser(*m_desk).text(); }

    /// Runs a test's body, and turns a Stuck into its failure.
    static void attempt(const std::function<void(WorkspaceRig&)>& body) {
        std::optional<WorkspaceRig> rig;
        try {
            body(rig.emplace());
        } catch (const Stuck& stuck) {
            const bool isOpen = rig && rig->m_desk;
            if (const QString folder = qEnvironmentVariable("SAMSA_TEST_PICTURES"); isOpen && !folder.isEmpty())
                rig->main().grab().save(folder + u"/stuck.png"_s);
            QFAIL(qPrintable(stuck.what + u"\nThe window says: "_s + (isOpen ? rig->text().simplified() : QString())));
        }
    }

private:
    QTranslator m_english;
    ClusterHome m_home;
    QMap<QString, QString> m_servers;
    std::unique_ptr<Desk> m_desk;
};

} // namespace tests
