#pragma once
// Drops what the window has cached of a local cluster whose data was replaced, by this window or by another program.
// A reset gives the cluster a new ID. A rewind restarts its brokers and leaves an entry in the lab's timeline.

#include "models/workbench/services.h"
#include "ui/shell/main_window.h"

#include <QDeadlineTimer>

namespace app::desktop {

class RewindWatch : public QObject {
    Q_OBJECT
public:
    RewindWatch(models::workbench::Services& services, ui::shell::MainWindow& main, QObject* parent);

private:
    struct Watched {
        QString clusterId;
        qint64 rewoundMs = 0;    ///< The time of the last rewind that was handled.
        QDeadlineTimer lookEnds; ///< The timeline is read until then.
        bool asking = false;
    };
    void followIds();
    void readTimelines();
    void reload(const QString& name);

    models::workbench::Services& m_services;
    ui::shell::MainWindow& m_main;
    QHash<QString, Watched> m_watched;
    QTimer* m_timer;
    qint64 m_startMs;
};

} // namespace app::desktop
