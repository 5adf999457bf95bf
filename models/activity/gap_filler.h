#pragma once
// Reads in the background what a session's polls have missed, whether or not a page shows it:
//  - after each break, what all groups did in the last day, so that their problems are in the log;
//  - while a group is in trouble, the members that came and went between two polls;
//  - when a topic goes quiet, how busy it was before Samsa watched.
// The series of charts are left to PastRequest. The timeline is its only clock. Interface thread.

#include "models/timeline/past_join.h"

#include <QObject>
#include <functional>
#include <memory>

namespace models::session {
class ClusterSession;
}

namespace models::activity {

class Reconstructor;

class GapFiller : public QObject {
    Q_OBJECT
public:
    using Open = std::function<std::shared_ptr<Reconstructor>()>;

    /// `session` must outlive it. Without `open`, it uses the session's connection settings.
    explicit GapFiller(session::ClusterSession* session, Open open = {});
    ~GapFiller() override;

    /// Starts what is due. Call it after each round of the judges in which the timeline was up to date.
    void advance();

    /// Whether the last break has been read as far as it can be, and the judges have had the result.
    [[nodiscard]] bool hasLooked() const;
    /// Since when the problems of all groups are known, because Samsa has watched or read them. It is 0 while the last
    /// break is unknown.
    [[nodiscard]] qint64 knownSinceMs() const;

signals:
    void trafficRead(const models::timeline::PastEnds& ends);
    void changed(); ///< knownSinceMs() has a new value.

private:
    struct Private;
    const std::unique_ptr<Private> m_private;
};

} // namespace models::activity
