#pragma once
// Keeps the inputs of one cluster's graph up to date while a page shows it, and asks nothing otherwise. Each source
// runs on a thread of its own, so none holds up another. Use it on the interface thread.

#include "models/base/repeated_read.h"
#include "models/flow/sources.h"

#include <QPointer>
#include <QSet>
#include <QTimer>
#include <map>

namespace models::changes {
class ChangeService;
}
namespace models::session {
class ClusterSession;
}

namespace models::flow {

class FlowFeed : public QObject {
    Q_OBJECT
public:
    /// The one feed of this session, which owns it.
    static FlowFeed* of(session::ClusterSession* session, changes::ChangeService* changes);

    /// A page calls this when it is shown, and when it is hidden or destroyed.
    void setWatching(const QObject* page, bool watching);
    /// Asks every source again now.
    void refresh();
    /// Its topics are null until the session has listed them.
    [[nodiscard]] Inputs inputs() const;

signals:
    void changed(); ///< A source has answered or failed, or a second has passed.

private:
    FlowFeed(session::ClusterSession* session, changes::ChangeService* changes);
    void sampleTopicRates();
    void poll();
    void start(Source source);
    void stop();
    void forget();

    session::ClusterSession* m_session;
    QPointer<changes::ChangeService> m_changes;
    QSet<const QObject*> m_pages;
    QTimer m_tick;
    QTimer m_linger;
    Inputs m_inputs;
    QList<Source> m_sources;
    std::map<Source, RepeatedRead> m_reads;
};

} // namespace models::flow
