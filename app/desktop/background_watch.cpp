#include "app/desktop/background_watch.h"

#include "models/workbench/session_lock.h"
#include "ui/shell/desktop_notifier.h"

#include <QGuiApplication>
#include <QTimer>

namespace app::desktop {

using namespace models;
using namespace Qt::StringLiterals;
using workbench::Services;
using workbench::WatchLock;

namespace {

constexpr std::chrono::milliseconds kStopCheckInterval{500};

/// Whoever opens the window next finds it as after a new start: nothing is unlocked.
void endWhatTheWindowBegan(Services& services) {
    services.demo.stop();
    for (const auto& name : services.local.stopWithUs())
        services.local.stop(name);
    services.secrets->lockVault();
    for (const auto* session : services.sessions())
        if (auto* lock = session->findChild<workbench::SessionLock*>())
            lock->relock();
}

/// A session connects by itself once it has rules, so each connection that a command adds needs one.
void followConnectionsWithoutWindow(Services& services, QObject* context) {
    QObject::connect(&services, &Services::connectionRemoved, context,
                     [&services](const QString& key) { services.forget(key); });
    if (!services.connections)
        return;
    QObject::connect(services.connections.get(), &connections::ConnectionStore::loaded, context, [&services] {
        for (const auto& profile : QList(services.connections->profiles()))
            services.session(profile.id);
    });
}

} // namespace

ui::shell::Location placeOfAlert(const QString& key, const alerts::Event& event) {
    const problems::Place place = event.place();
    return {key, place.page, place.name, place.view};
}

void BackgroundWatch::openWindow(const QString& link) {
    m_link = link;
    QCoreApplication::exit();
}

std::optional<QString> BackgroundWatch::run(Services& services) {
    endWhatTheWindowBegan(services);
    ui::shell::DesktopNotifier notifier;
    followConnectionsWithoutWindow(services, &notifier);
    const auto opener = [this](const ui::shell::Location& place) {
        return [this, link = place.toText()] { openWindow(link); };
    };
    QObject::connect(&services, &Services::alertReported, &notifier,
                     [&](const QString& key, const alerts::Event& event) {
                         notifier.tell(key + u'/' + event.alertKey(), event.title(), event.text,
                                       event.status != alerts::Status::Resolved, opener(placeOfAlert(key, event)));
                     });
    QObject::connect(&services, &Services::alertsBlocked, &notifier, [&](const QString& key, const QString& problem) {
        notifier.tell(key, tr("Alerts need your attention"), problem, true, opener({key, u"alerts"_s, {}, {}}));
    });
    // macOS activates a program that is running, instead of starting it again.
    QObject::connect(qGuiApp, &QGuiApplication::applicationStateChanged, &notifier, [this](Qt::ApplicationState state) {
        if (state == Qt::ApplicationActive)
            openWindow({});
    });

    auto& lock = m_lock.emplace(workbench::kBackgroundJob);
    lock.take();
    lock.setPriority(WatchLock::Priority::Low);
    QTimer stopCheck;
    QObject::connect(&stopCheck, &QTimer::timeout, &stopCheck, [&lock] {
        if (lock.isOutranked())
            QCoreApplication::exit();
    });
    stopCheck.start(kStopCheckInterval);
    QCoreApplication::exec();
    if (m_link)
        m_lock.reset();
    return std::exchange(m_link, std::nullopt);
}

} // namespace app::desktop
