#pragma once
// A lab with prepared answers, for pages without a cluster. Its calls arrive on workers.

#include "models/lab/lab_state.h"

#include <QMutex>

namespace tests {

class FakeLab {
public:
    /// Every call fails.
    static std::shared_ptr<FakeLab> failing();
    static std::shared_ptr<FakeLab> untouched();
    /// Has faults, findings, snapshots and traffic. The first client, `producer`, stored a batch twice.
    static std::shared_ptr<FakeLab> busy(int clients, const QString& producer);
    static models::lab::LabState::Caller callerOf(const std::shared_ptr<FakeLab>& lab);

    void set(const QString& call, const models::Result<QJsonObject>& answer);
    /// `json` may use single quotes.
    void setText(const QString& call, QString json);
    /// The arguments of each such call so far.
    [[nodiscard]] QList<QJsonObject> calls(const QString& call) const;

private:
    mutable QMutex m_mutex;
    QHash<QString, models::Result<QJsonObject>> m_answers;
    QHash<QString, QList<QJsonObject>> m_calls;
};

} // namespace tests
