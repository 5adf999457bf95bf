#pragma once
// The one table of the kinds of problem. The log, the overview, rules and commands know a kind only by its row here.

#include "models/problems/problem.h"

#include <span>

namespace models::problems {

/// What Problem::subject names.
enum class Subject { Cluster, Broker, Group, Topic, Connector, Certificate, BackupPlace };

enum class Unit { None, Brokers, Partitions, Tasks, Messages, Seconds, Percent, Days, Hours };
/// The word for programs and for the database, such as "partitions". It is empty for None.
QString nameOf(Unit unit);

/// The limit that a rule may set on Problem::value.
struct LimitSpec {
    enum class Role {
        None,    ///< The problem is there or it is not.
        Filters, ///< The problem is recorded anyway, and the limit only decides whether a rule fires.
        Defines, ///< The figure is a problem only beyond a limit.
    };
    Role role = Role::None;
    Unit unit = Unit::None;
    qint64 usual = 0; ///< The limit of a rule that names none.
    qint64 least = 0;
    qint64 most = std::numeric_limits<qint64>::max();
    bool isMinimum = false;          ///< The figure must not fall below the limit, instead of not rising above it.
    bool mayBeSeconds = false;       ///< A rule may also limit Problem::seconds.
    bool appliesWithoutRule = false; ///< The usual limit holds on a cluster that has no rule of this kind.
    /// A figure that hovers around the limit is one problem. It ends when the figure is back within the limit by this
    /// many units and by this percentage of the limit.
    int marginUnits = 0;
    int marginPercent = 0;
};

/// A page of the window, as ui::shell::Location names it.
struct Place {
    QString page = {};
    QString name = {};
    QMap<QString, QString> view = {};
    bool operator==(const Place&) const = default;
};

struct Button {
    QString text = {};
    Place place = {};
    bool operator==(const Button&) const = default;
};
/// The place of a button that starts or resumes a local broker, or shows its log, has that command and the broker's ID
/// in its view. Only the button runs the command; a link to the place never does.
inline const QString kButtonCommand = QStringLiteral("command"), kButtonBroker = QStringLiteral("broker");

/// A text of the table, which QT_TRANSLATE_NOOP has marked.
struct KindText {
    const char* source = nullptr;
    /// It is empty if the kind has no such text. `count` chooses the form of a text that has a plural.
    [[nodiscard]] QString text(qint64 count = 1) const;
};

struct KindSpec {
    /// For how long a subject must look fine before its problem ends.
    struct Recovery {
        qint64 leastMs = 10'000;
        qint64 mostMs = 60'000;
    };
    /// The connections whose recommended rules include the kind.
    enum class Recommended { Never, Always, WithTls, WithConnect };
    /// The titles of the events for a problem's beginning and end. Without them, it has no events.
    struct Events {
        const char* began = nullptr;
        const char* ended = nullptr;
    };

    Problem::Kind kind = Problem::Kind::Stalled;
    const char* name = nullptr;       ///< For rules, commands, JSON and both databases.
    const char* formerName = nullptr; ///< What earlier versions saved in history.db, if that differs.
    Subject subject = Subject::Cluster;
    LimitSpec limit = {};
    Recovery recovery = {};
    qint64 forMs = 0; ///< How long the problem must last before a rule fires, unless the rule says otherwise.
    Recommended recommended = Recommended::Never;
    bool isOfLocalClusters = false; ///< Only a cluster of this computer can have it.
    /// The group does not read at all. A record that changes from one such kind to another alerts only once.
    bool isStandstill = false;
    KindText label = {};   ///< For a row: "Stalled".
    KindText title = {};   ///< For a rule: "Stalled groups".
    KindText scope = {};   ///< What has not been checked if its judge cannot tell: "partitions".
    KindText present = {}; ///< The sentence of an open problem, with %1 for its subject if it has one.
    KindText past = {};    ///< The same for one that has ended.
    KindText several = {}; ///< For %1 open problems, of which %2 is the subject of the worst.
    KindText badge = {};   ///< For the sidebar, with %1 for the count: "%1 stalled".
    /// Says more than `present` or `past`, from the problem's figures. It returns nothing if those are missing.
    QString (*detailed)(const Problem&) = nullptr;
    KindText button = {};
    const char* page = nullptr; ///< Where the button leads. The page opens on the group or topic, if there is one.
    /// Adapts the button to one problem.
    void (*refineButton)(Button&, const Problem&) = nullptr;
    Events events = {};

    [[nodiscard]] bool hasLimit() const { return limit.role != LimitSpec::Role::None; }
    /// Whether a rule selects its subjects by a name or a pattern. The other rules cover the whole cluster.
    [[nodiscard]] bool takesPattern() const { return subject == Subject::Group || subject == Subject::Topic; }
};

/// Among equally severe problems, the kinds that come first here are listed first.
std::span<const KindSpec> allKinds();
const KindSpec& specOf(Problem::Kind kind);
Button buttonOf(const Problem& problem);

} // namespace models::problems
