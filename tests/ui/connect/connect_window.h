#pragma once
// The real window on a profile of its own, with the steps that a user takes on the Connectors page.

#include "tests/ui/connections/desk.h"
#include "ui/widgets/code_editor.h"
#include "ui/widgets/plan_dialog.h"
#include "ui/widgets/table_view.h"

#include <QComboBox>
#include <QLabel>
#include <netinet/in.h>
#include <unistd.h>

/// Waits as long as a busy machine may need.
#define EVENTUALLY(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, 60'000)
/// Runs a step that has checks of its own, and ends the test if one of them failed.
#define STEP(call)                                                                                                     \
    do {                                                                                                               \
        call;                                                                                                          \
        if (QTest::currentTestFailed())                                                                                \
            return;                                                                                                    \
    } while (false)

namespace tests {

/// Holds a loopback port without listening, so that it refuses connections as a broker that is down does.
class RefusingPort {
public:
    RefusingPort() {
        sockaddr_in address{};
        address.sin_family = AF_INET;
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        socklen_t size = sizeof address;
        auto* generic = reinterpret_cast<sockaddr*>(&address);
        if (::bind(m_socket, generic, size) != 0 || ::getsockname(m_socket, generic, &size) != 0)
            qFatal("no port is free");
        m_port = ntohs(address.sin_port);
    }
    ~RefusingPort() { ::close(m_socket); }
    Q_DISABLE_COPY_MOVE(RefusingPort)
    [[nodiscard]] QString address() const { return QStringLiteral("127.0.0.1:%1").arg(m_port); }

private:
    int m_socket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    int m_port = 0;
};

class ConnectWindow : public Desk {
public:
    using Desk::Desk;

    /// Saves a connection with these Connect clusters, by name, and opens its connectors.
    void connectTo(const QString& servers, const QMap<QString, QString>& urls, bool production = false) {
        models::connections::ConnectionProfile profile;
        profile.name = QStringLiteral("staging");
        profile.production = production;
        profile.config.bootstrapServers = servers;
        for (const auto& [name, url] : urls.asKeyValueRange())
            profile.config.set(QStringLiteral("connect.%1.url").arg(name), url);
        key = services->connections->save(profile);
        services->connectTo(key);
        go();
    }
    void go(const QString& name = {}, const QMap<QString, QString>& view = {}) {
        main().go({key, QStringLiteral("connectors"), name, view});
    }

    /// The visible widget with this accessible name, in the top dialog if there is one.
    template <class T>
    T* named(const QString& name) {
        const auto all = front()->findChildren<T*>();
        const auto found = std::ranges::find_if(
            all, [&name](const T* one) { return one->isVisible() && one->accessibleName() == name; });
        return found != all.end() ? *found : nullptr;
    }
    QLineEdit* line(const QString& name) { return named<QLineEdit>(name); }
    ui::widgets::TableView* table(const QString& name = QStringLiteral("Connectors")) {
        return named<ui::widgets::TableView>(name);
    }
    int rows(const QString& name = QStringLiteral("Connectors")) {
        return table(name) ? table(name)->shownCount() : -1;
    }
    QString cell(int row, int column, const QString& name = QStringLiteral("Connectors")) {
        return table(name) ? table(name)->model()->index(row, column).data().toString() : QString();
    }
    ui::widgets::CodeEditor* json() { return named<ui::widgets::CodeEditor>(QStringLiteral("Settings as JSON")); }
    bool shows(const QString& text) {
        return std::ranges::any_of(main().findChildren<QLabel*>(), [&text](const QLabel* label) {
            return label->isVisible() && label->text().contains(text);
        });
    }
    QString pill() { return main().page()->header().pills.value(0).text; }
    QPushButton* readyButton(const QString& text) {
        for (auto* one : front()->findChildren<QPushButton*>())
            if (one->isVisible() && one->isEnabled() && one->text() == text)
                return one;
        return nullptr;
    }

    void click(const QString& text) {
        QTRY_VERIFY2_WITH_TIMEOUT(readyButton(text), qPrintable(text), 60'000);
        readyButton(text)->click();
    }
    void run(const char* id) {
        QTRY_VERIFY2_WITH_TIMEOUT(action(id) && action(id)->isEnabled(), id, 60'000);
        action(id)->trigger();
    }
    /// Replaces the text of a field, key by key.
    void type(const QString& name, const QString& text) {
        QTRY_VERIFY2_WITH_TIMEOUT(line(name), qPrintable(name), 60'000);
        auto* field = line(name);
        field->setFocus();
        field->selectAll();
        QTest::keyClick(field, Qt::Key_Delete);
        QTest::keyClicks(field, text);
    }
    void choosePlugin(const QString& className) {
        auto* box = named<QComboBox>(QStringLiteral("Plugin"));
        QVERIFY(box);
        EVENTUALLY(box->findData(className) >= 0);
        box->setCurrentIndex(box->findData(className));
        emit box->activated(box->currentIndex());
    }
    ui::widgets::PlanDialog* plan() { return qobject_cast<ui::widgets::PlanDialog*>(dialog()); }
    /// Waits for a plan, types the name that it asks for, applies it, and waits until that is done.
    void approve() {
        EVENTUALLY(plan());
        const QPointer shown(plan());
        if (auto* name = shown->findChild<QLineEdit*>())
            QTest::keyClicks(name, name->accessibleName().section(u'\u201c', 1).section(u'\u201d', 0, 0));
        QPushButton* apply = nullptr;
        for (auto* one : shown->findChildren<QPushButton*>())
            if (const auto kind = ui::theme::buttonKind(one);
                kind == ui::theme::ButtonKind::Primary || kind == ui::theme::ButtonKind::Danger)
                apply = one;
        QVERIFY(apply && apply->isEnabled());
        apply->click();
        EVENTUALLY(!shown || shown->isHidden());
    }
    void picture(const QString& name) {
        if (const QString folder = qEnvironmentVariable("SAMSA_TEST_PICTURES"); !folder.isEmpty()) {
            QCoreApplication::processEvents();
            main().grab().save(QStringLiteral("%1/connect-%2.png").arg(folder, name));
        }
    }

    QString key;

private:
    QWidget* front() { return dialog() != nullptr ? static_cast<QWidget*>(dialog()) : &main(); }
};

} // namespace tests
