#include "ui/shell/desktop_notifier.h"

#include "ui/shell/activation_token.h"

#include <QApplication>
#include <QSystemTrayIcon>
#ifdef QT_DBUS_LIB
#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusPendingCallWatcher>
#include <QDBusPendingReply>
#endif

namespace ui::shell {

DesktopNotifier::DesktopNotifier(QObject* parent) : QObject(parent) {}

QString DesktopNotifier::escaped(const QString& text) {
    // The specification lets a service take the body as markup, and most do: a group may be called <b>.
    return text.toHtmlEscaped();
}

#ifdef QT_DBUS_LIB
namespace {

const QString kService = QStringLiteral("org.freedesktop.Notifications");
const QString kPath = QStringLiteral("/org/freedesktop/Notifications");
constexpr int kTimeoutMs = 3000;

} // namespace

void DesktopNotifier::tell(const QString& id, const QString& title, const QString& text, bool urgent, std::function<void()> opened) {
    auto bus = QDBusConnection::sessionBus();
    if (!bus.isConnected()) {
        notifyViaTray(title, text, urgent, opened);
        return;
    }
    if (!m_listening) {
        m_listening = true;
        bus.connect(kService, kPath, kService, QStringLiteral("ActivationToken"), this,
                    SLOT(tokenGiven(uint, QString)));
        bus.connect(kService, kPath, kService, QStringLiteral("ActionInvoked"), this, SLOT(actionInvoked(uint, QString)));
        bus.connect(kService, kPath, kService, QStringLiteral("NotificationClosed"), this, SLOT(closed(uint, uint)));
    }
    uint replaces = 0;
    for (auto it = m_shown.cbegin(); it != m_shown.cend(); ++it)
        if (it->id == id)
            replaces = it.key();
    QVariantMap hints{{QStringLiteral("urgency"), QVariant::fromValue(static_cast<uchar>(urgent ? 2 : 1))}, {QStringLiteral("desktop-entry"), QGuiApplication::desktopFileName()}};
    QStringList actions;
    if (opened)
        actions = {QStringLiteral("default"), tr("Show")};
    auto call = QDBusMessage::createMethodCall(kService, kPath, kService, QStringLiteral("Notify"));
    call << QStringLiteral("Samsa") << replaces << QStringLiteral("samsa") << title << escaped(text) << actions << hints << -1;
    auto* watcher = new QDBusPendingCallWatcher(bus.asyncCall(call, kTimeoutMs), this);
    connect(watcher, &QDBusPendingCallWatcher::finished, this, [this, id, title, text, urgent, opened = std::move(opened)](QDBusPendingCallWatcher* done) {
        done->deleteLater();
        const QDBusPendingReply<uint> reply = *done;
        if (reply.isError())
            notifyViaTray(title, text, urgent, opened);
        else
            m_shown.insert(reply.value(), {id, opened});
    });
}
#else
void DesktopNotifier::tell(const QString&, const QString& title, const QString& text, bool urgent,
                           std::function<void()> opened) {
    notifyViaTray(title, text, urgent, opened);
}
#endif

void DesktopNotifier::notifyViaTray(const QString& title, const QString& text, bool urgent,
                                    const std::function<void()>& opened) {
    if (!QSystemTrayIcon::isSystemTrayAvailable() || !QSystemTrayIcon::supportsMessages())
        return;
    if (!m_tray) {
        m_tray = new QSystemTrayIcon(QApplication::windowIcon(), this);
        m_tray->setToolTip(QStringLiteral("Samsa"));
        connect(m_tray, &QSystemTrayIcon::messageClicked, this, [this] {
            if (m_trayOpened)
                m_trayOpened();
        });
    }
    m_trayOpened = opened;
    m_tray->show();
    m_tray->showMessage(title, text, urgent ? QSystemTrayIcon::Warning : QSystemTrayIcon::Information);
}

/// The service sends the token before the action. Other programs' notifications come here too.
void DesktopNotifier::tokenGiven(uint number, const QString& token) {
    if (m_shown.contains(number))
        useActivationToken(token.toUtf8());
}

void DesktopNotifier::actionInvoked(uint number, const QString&) {
    if (const auto it = m_shown.constFind(number); it != m_shown.cend() && it->opened)
        it->opened();
}

void DesktopNotifier::closed(uint number, uint) { m_shown.remove(number); }

} // namespace ui::shell
