#pragma once
// A kind of change that needs no cluster, for tests of the pipeline and its dialogs: it sets a named counter.

#include "tests/support/operation_rig.h"

#include <QSemaphore>

namespace tests {

/// The back end of SetCounter. Tests touch it only while no worker runs, or while a worker waits at the gate.
struct Counters {
    QMap<QString, int> values;
    QString generation = QStringLiteral("1"); ///< Plans assume that it stays the same.
    qint64 messages = -1;                     ///< If it is not negative, plans assume that it is at most 10 higher.
    models::operations::Safety safety = models::operations::Safety::Safe;
    std::atomic<bool> gated = false; ///< While it is set, each plan waits for the gate.
    QSemaphore gate;
    std::atomic<int> writes = 0;

    void cancel() {
        gated = false;
        gate.release(100);
    }
};

struct SetCounter {
    QString name;
    int value = 0;
    SAMSA_CHANGE(SetCounter);
};

inline models::operations::ChangeType SetCounter::type() {
    return {{{QStringLiteral("SetCounter"), QStringLiteral("Set counter")}}, {.kafka = true}};
}

inline models::Result<SetCounter> SetCounter::fromJson(const QJsonObject& json) {
    return SetCounter{json[u"name"].toString(), json[u"value"].toInt()};
}

inline QJsonObject SetCounter::toJson() const {
    using namespace Qt::StringLiterals;
    return {{u"kind"_s, u"SetCounter"_s}, {u"name"_s, name}, {u"value"_s, value}};
}

inline QList<QStringList> SetCounter::commands() const {
    return {{QStringLiteral("counter"), QStringLiteral("set"), name, QString::number(value)}};
}

inline models::Result<models::operations::Plan> SetCounter::plan(models::operations::Context& context) const {
    using namespace Qt::StringLiterals;
    auto* counters = TRY(context.backend<Counters>());
    if (counters->gated)
        counters->gate.acquire();
    if (!counters->values.contains(name))
        return models::fail(models::ErrorCode::NotFound, u"set "_s + name, u"there is no such counter"_s);
    const int before = counters->values.value(name);
    models::operations::Plan plan;
    plan.title = u"Set "_s + name;
    plan.action = u"Set counter"_s;
    plan.doneText = u"Changed "_s + name;
    plan.target = plan.subject = name;
    plan.lines = {{u"value"_s, QString::number(before), QString::number(value)},
                  {u"payload"_s, u"private"_s, u"private"_s, {}, true}};
    plan.linesOmitTarget = true;
    plan.assumptions = {
        {u"generation"_s, counters->generation, u"The counters are the same."_s, u"the counters were replaced"_s}};
    if (counters->messages >= 0)
        plan.assumptions.append(
            {u"messages"_s, QString::number(counters->messages), {}, u"it has grown"_s, counters->messages + 10});
    plan.expectation = models::operations::fingerprint({name, QString::number(before)});
    plan.command = u"kafka-counters.sh "_s + name;
    plan.safety = counters->safety;
    if (plan.safety == models::operations::Safety::Destructive)
        plan.losses = {u"The old value is lost."_s};
    plan.undo = SetCounter{name, before};
    plan.undoText = u"Undo restores the value."_s;
    plan.titleOfMany = [](int count) { return u"Set %1 counters"_s.arg(count); };
    return plan;
}

inline models::Result<QString> SetCounter::apply(const models::client::ApprovedPlan&,
                                                 models::operations::Context& context) const {
    auto* counters = TRY(context.backend<Counters>());
    if (value < 0)
        return models::fail(models::ErrorCode::Invalid, name, QStringLiteral("it must not be negative"));
    counters->values[name] = value;
    ++counters->writes;
    return QString();
}

inline models::Result<models::operations::Verified> SetCounter::verify(const models::operations::Plan&,
                                                                       models::operations::Context& context) const {
    auto* counters = TRY(context.backend<Counters>());
    return models::operations::Verified{QStringLiteral("value=%1").arg(value), counters->values.value(name) == value};
}

/// A rig with the counters "a" and "b", which are both 0.
class CounterRig : public OperationRig {
public:
    CounterRig() {
        counters->values = {{QStringLiteral("a"), 0}, {QStringLiteral("b"), 0}};
        provide(counters);
        registry.addChange<SetCounter>();
    }
    std::shared_ptr<Counters> counters = std::make_shared<Counters>();
};

} // namespace tests
