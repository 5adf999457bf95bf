#pragma once
// Reads a group's past in the background while a command watches its present. One thread uses it.

#include "models/activity/reconstructor.h"

namespace models::activity {

class PastOfWatch {
public:
    /// It cancels `reconstructor` when it is destroyed.
    explicit PastOfWatch(std::shared_ptr<Reconstructor> reconstructor);
    ~PastOfWatch();
    PastOfWatch(const PastOfWatch&) = delete;
    PastOfWatch& operator=(const PastOfWatch&) = delete;

    /// Puts what has been read so far before the watched record. The first call starts the reading.
    void join(timeline::GroupRecord& watched);
    /// Whether the last join() lacked a part that is still to come.
    [[nodiscard]] bool isReading() const { return m_isReading; }
    /// What the last join() had. If nothing was replayed, `whyUnknown` says why.
    [[nodiscard]] const GroupPast& past() const { return m_past; }

private:
    struct Shared;
    void start(const QString& group, qint64 toMs);

    std::shared_ptr<Reconstructor> m_reconstructor;
    std::shared_ptr<Shared> m_shared;
    GroupPast m_past;
    bool m_isReading = true;
};

} // namespace models::activity
