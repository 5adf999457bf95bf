#pragma once
// What needs attention in a cluster, in words: the open records of its ProblemLog, and what could not be checked. Every
// page, badge and command that shows a cluster's state shows this.

#include "models/problems/kinds.h"

#include <QStringList>
#include <functional>
#include <memory>

namespace models::diagnosis {
struct Diagnosis;
}
namespace models::problems {
class ProblemLog;
}

namespace models::watch {

/// More problems of one kind than this are folded into one row.
inline constexpr qsizetype kUnfoldedMax = 2;

/// One problem, or several of one kind.
struct ProblemRow {
    problems::Problem::Kind kind = problems::Problem::Kind::Stalled;
    bool isSevere = false;
    QString label = {};        ///< "Stalled"
    QString sentence = {};     ///< "Group billing is stalled."
    QStringList names = {};    ///< The words of the sentence that are shown in bold.
    qint64 sinceMs = 0;        ///< The problem's start. It is 0 in a row for several problems, like the next.
    qint64 kindSinceMs = 0;    ///< Since when the label has been true.
    bool beganEarlier = false; ///< The label was true before that, when Samsa was not watching.
    problems::Button button = {};
    QString badge = {};         ///< The problems of this kind at the button's place, as a count: "2 stalled".
    QList<qint64> records = {}; ///< Their IDs, by which ProblemLog::mute() takes them.
    /// The records of the same groups' lag, which have no row and are not counted. They are muted with the others.
    QList<qint64> repeated = {};
    bool isRecovering = false; ///< Its problems look fine again. Such a row is not severe, and follows all others.
    QString badgeDoubt = {};   ///< Why the badge's count is not exact.
    bool operator==(const ProblemRow&) const = default;
};

/// From the best to the worst.
enum class ClusterState {
    Off,      ///< It is not connected, or it is a local cluster that is stopped or paused.
    Fine,     ///< Everything was checked, and no problem is open that is not muted.
    Checking, ///< No problem is known, and answers are on their way.
    Unknown,  ///< No problem is known, but something cannot be checked.
    Warning,
    Severe,
};
/// The word for programs, such as "severe".
QString nameOf(ClusterState state);

struct Attention {
    ClusterState state = ClusterState::Off;
    QString summary = {};                 ///< The state in a sentence or two: "Nothing needs attention."
    QList<ProblemRow> problems = {};      ///< The worst comes first.
    std::optional<ProblemRow> muted = {}; ///< One row for all muted problems, which are not among `problems`.
    QStringList unchecked = {};           ///< Where problems may be hiding, such as "partitions".
    QStringList reasons = {};             ///< Sentences that say why.
    bool isChecking = false;              ///< Some of `unchecked` is only waiting for answers.
    bool isHealthMuted = false;           ///< Brokers or partitions have problems, and all of those are muted.
    bool operator==(const Attention&) const = default;

    /// The number of problems that the rows stand for.
    [[nodiscard]] int count() const;
};

/// Returns a group's diagnosis, which is never null.
using DiagnosisOf = std::function<std::shared_ptr<const diagnosis::Diagnosis>(const QString& group)>;

/// It diagnoses only the groups that get a row of their own. Without `diagnosisOf`, rows say what their records do.
Attention attentionOf(const problems::ProblemLog& log, qint64 nowMs, const DiagnosisOf& diagnosisOf = {});

} // namespace models::watch
