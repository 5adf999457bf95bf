#pragma once
// The plan's part of sending. A Sender (sender.h) needs an Admission, and only admit() makes one.
//
//     const auto admission = TRY(sending::admit(context, transfer, plan));
//     TRY(sending::addFindings(admission->findings(), what, plan));
//     plan.lines += admission->lines();

#include "models/operations/change.h"
#include "models/sending/finding.h"
#include "models/sending/transfer.h"

namespace models::masking {
class SubstituteFinder;
}

namespace models::sending {

class Admission;
class KeyIndex;
using AdmissionPointer = std::shared_ptr<const Admission>;

/// Checks the messages against the topic's limits, schemas, partitioner and stored keys, and against the rule for
/// masked messages, whose assumptions it adds to the plan. It blocks.
///
/// The pipeline plans twice. With `earlier`, the admission of the same messages, they and the topic's keys are not
/// read again.
Result<AdmissionPointer> admit(operations::Context& context, Transfer transfer, operations::Plan& plan,
                               const AdmissionPointer& earlier = {});

/// Adds each finding to the plan according to its level, and fails if there are blockers.
/// `what` names the attempt in that error.
Result<void> addFindings(const QList<Finding>& findings, const QString& what, operations::Plan& plan);

class Admission {
public:
    [[nodiscard]] const Transfer& transfer() const { return m_transfer; }
    [[nodiscard]] const QList<Finding>& findings() const { return m_findings; }
    /// The keys that tombstones delete or miss.
    [[nodiscard]] const QList<operations::PlanLine>& lines() const { return m_inspection.lines; }
    /// Whether tombstones go to the partitions in which their keys were found.
    [[nodiscard]] bool hasFoundKeys() const { return m_inspection.hasFoundKeys; }

private:
    friend class Sender;
    friend Result<AdmissionPointer> admit(operations::Context& context, Transfer transfer, operations::Plan& plan,
                                          const AdmissionPointer& earlier);

    /// What only the messages themselves show.
    struct Inspection {
        QStringList substitutes;          ///< The fields of the first message that has any.
        bool excludesSubstitutes = false; ///< Every message was searched for them.
        bool mayHaveMaskedKeys = false;
        std::shared_ptr<KeyIndex> index;
        bool hasFoundKeys = false;
        QList<Finding> findings;
        QList<operations::PlanLine> lines;
    };

    explicit Admission(Transfer transfer)
        : m_transfer(std::move(transfer)) {}
    /// Whether the messages have to be searched for substitutes.
    static bool mayHideSubstitutes(const Transfer& transfer, const operations::ClusterInfo& cluster);
    /// The fields of the message that hold a substitute, or that a rule seems to have removed.
    static QStringList substitutesIn(const client::Record& record, const Transfer& transfer,
                                     masking::SubstituteFinder& finder);
    /// Whether a masked key, which can be another real key, could delete or overwrite a value.
    static bool isAtRiskOfMaskedKeys(const Transfer& transfer);
    /// For keys that may be masked. It is a harm unless the user has typed a message with a value.
    static Finding maskedKeysFinding(const Transfer& transfer);
    /// The warning for values that may or may not be substitutes.
    static QString doubtText(const operations::ClusterInfo& cluster);
    Result<void> inspect(const operations::Context& context);
    Result<void> admitMasks(operations::Context& context, operations::Plan& plan);
    void checkConsumers();
    [[nodiscard]] bool isBlocked() const;

    Transfer m_transfer;
    Inspection m_inspection;
    QList<Finding> m_findings;
    bool m_hasMaskedHarm = false; ///< The plan says that a protected cluster gets masked messages.
};

} // namespace models::sending
