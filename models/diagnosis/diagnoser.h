#pragma once
// The diagnoses of one session's groups. It diagnoses a group only when a page or a judge asks for it.
// Interface thread.

#include "models/diagnosis/diagnosis.h"

#include <QObject>
#include <memory>

namespace models::session {
class ClusterSession;
}

namespace models::diagnosis {

class Diagnoser : public QObject {
    Q_OBJECT
public:
    /// Returns the session's diagnoser, which the session owns.
    static Diagnoser* of(session::ClusterSession* session);
    ~Diagnoser() override;

    /// For the group that is being looked at. It is always up to date, and asks the cluster for what the forecast
    /// needs. A group that is not known gets Cause::Unknown.
    [[nodiscard]] Diagnosis diagnose(const QString& group, const QString& topic = {});
    /// For lists, which may ask about every group after every snapshot. The answer is never null. It is reused for
    /// up to half a minute unless the group's members or verdict change, so its figures may be that old.
    [[nodiscard]] std::shared_ptr<const Diagnosis> summary(const QString& group, const QString& topic = {});
    /// For judges. It is up to date, replaces the group's summary, and asks the cluster nothing.
    [[nodiscard]] std::shared_ptr<const Diagnosis> freshSummary(const QString& group);

private:
    explicit Diagnoser(session::ClusterSession* session);

    struct Private;
    const std::unique_ptr<Private> m_private;
};

} // namespace models::diagnosis
