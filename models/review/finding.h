#pragma once
// A risk that a review found, with its evidence and its fix. These are plain values, and their texts are translated.

#include "models/base/certainty.h"
#include "models/base/plain_table.h"
#include "models/operations/change.h"

namespace models::review {

enum class Area { Availability, Disks, Access, Consumers, Waste };
enum class Severity { Minor, Moderate, Severe };

/// The names that programs read: "availability", "severe".
QString nameOf(Area area);
QString nameOf(Severity severity);
/// The same for people: "Availability", "Severe".
QString titleOf(Area area);
QString titleOf(Severity severity);

/// How full a disk was and will be. The points are ordered by time.
struct Forecast {
    struct Point {
        qint64 timeMs = 0;
        double share = 0; ///< From 0 to 1.
    };
    QList<Point> past = {};     ///< It ends now.
    QList<Point> expected = {}; ///< It begins now, and assumes that nothing is changed.
    QList<Point> afterFix = {}; ///< It is empty if the finding has no fix.
    qint64 fullAtMs = 0;        ///< It is 0 if the disk is not expected to fill.
};

struct Evidence {
    QString headline = {}; ///< "It gains 40 GB a day, and has 360 GB left."
    PlainTable table = {}; ///< It may have a row for each subject. A front end shows as many as it has room for.
    std::optional<Forecast> forecast = {};
};

struct Fix {
    /// "Move 6 partitions (400 GB) to brokers 5 and 6." If there is no change, it says what people can do themselves.
    QString sentence = {};
    QString action = {}; ///< The label of its button, without an ellipsis: "Move partitions".
    /// One change for all subjects; changes::makeBatch() joins several. It is empty if Samsa cannot fix the finding.
    operations::Change change = {};
    PlainTable table = {}; ///< Figures before and after the fix. It usually has no columns.
};

/// One cause is one finding, however many subjects it touches.
struct Finding {
    QString kind = {};              ///< That of its check, which review() fills in: "single-replica".
    Area area = Area::Availability; ///< review() fills it in, too.
    /// Tells findings of one kind apart, and stays the same from review to review: "broker-2", "User:reporting". It is
    /// untranslated, and empty if the check has at most one finding.
    QString key = {};
    Severity severity = Severity::Minor;
    /// Every name that it touches, plain and untranslated: "orders", "User:reporting", "broker 2".
    QStringList subjects = {};
    QString sentence = {}; ///< "orders has only one replica."
    Certainty certainty = {};
    QString doubted = {}; ///< The words of `sentence` to which an inexact certainty applies: "about 9 days".
    Evidence evidence = {};
    Fix fix = {};

    qint64 foundMs = 0;       ///< When a review first found it. It is 0 until the review has been recorded.
    QString acceptedFor = {}; ///< The reason with which it was accepted. It is empty while the finding is open.
    qint64 acceptedMs = 0;

    /// What commands call it: "single-replica", "disk-fills:broker-2".
    [[nodiscard]] QString id() const { return key.isEmpty() ? kind : kind + u':' + key; }
    [[nodiscard]] bool isAccepted() const { return !acceptedFor.isEmpty(); }
};

/// A broker as a subject: "broker 2".
QString brokerSubject(int id);

} // namespace models::review
