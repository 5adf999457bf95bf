#pragma once
// Something that a user wants changed, and its plan. Each kind of change is a plain struct in its feature's folder:
//
//     struct DeleteTopic {
//         QString topic;
//         SAMSA_CHANGE(DeleteTopic);
//     };
//
// A kind that leaves out one of the steps does not build. The steps block, and run on a worker.

#include "models/client/approved_plan.h"
#include "models/operations/context.h"

#include <QJsonObject>
#include <QMap>
#include <QMetaType>

/// Declares the steps of a change. Change::Steps says what each one does.
// NOLINTBEGIN(bugprone-macro-parentheses): a type name cannot be put in parentheses.
#define SAMSA_CHANGE(Type)                                                                                             \
    static models::operations::ChangeType type();                                                                      \
    static models::Result<Type> fromJson(const QJsonObject& json);                                                     \
    [[nodiscard]] QJsonObject toJson() const;                                                                          \
    [[nodiscard]] QList<QStringList> commands() const;                                                                 \
    models::Result<models::operations::Plan> plan(models::operations::Context& context) const;                         \
    models::Result<QString> apply(const models::client::ApprovedPlan& approved, models::operations::Context& context)  \
        const;                                                                                                         \
    models::Result<models::operations::Verified> verify(const models::operations::Plan& plan,                          \
                                                        models::operations::Context& context) const
// NOLINTEND(bugprone-macro-parentheses)

namespace models::operations {

struct Plan;
struct Verified;

/// A name under which changes are stored: the kind of an audit entry, or the "kind" of a change's JSON.
struct StoredKind {
    QString name;  ///< "DeleteTopic". It never changes.
    QString title; ///< "Delete topic", translated.
};

struct ChangeType {
    QList<StoredKind> kinds; ///< The first is the kind of its audit entries, unless the struct has auditKind().
    Needs needs;
    bool exclusive = false; ///< No two exclusive changes of one cluster are planned or applied at the same time.
};

/// Holds a change of any kind. It is cheap to copy and never modified.
class Change {
public:
    /// What every kind of change can do.
    class Steps {
    public:
        virtual ~Steps() = default;
        [[nodiscard]] virtual ChangeType type() const = 0;
        /// Includes "kind", and never a secret. The struct's fromJson() reads it back.
        [[nodiscard]] virtual QJsonObject toJson() const = 0;
        /// The samsa commands that do the same, as words without "samsa" and the cluster: {{"topic", "delete", "a"}}.
        [[nodiscard]] virtual QList<QStringList> commands() const = 0;
        /// Reads the state and changes nothing.
        virtual Result<Plan> plan(Context& context) const = 0;
        /// Returns what the request itself reported, such as an offset, or an empty text.
        virtual Result<QString> apply(const client::ApprovedPlan& approved, Context& context) const = 0;
        /// Looks at the cluster afterwards. It is called a few times, until the change is seen.
        virtual Result<Verified> verify(const Plan& plan, Context& context) const = 0;
        [[nodiscard]] virtual QString auditKind() const = 0;
        /// A struct with a stop() method may run for hours, and gets a thread of its own.
        [[nodiscard]] virtual bool isLongRunning() const = 0;
        virtual void stop() const = 0;
    };

    Change() = default;
    template <class T>
        requires requires { T::type(); }
    Change(T change)
        : m_steps(std::make_shared<const Holder<T>>(std::move(change))) {}

    explicit operator bool() const { return m_steps != nullptr; }
    const Steps* operator->() const { return m_steps.get(); }

    /// Returns null if the change is of another kind.
    template <class T>
    [[nodiscard]] const T* as() const {
        const auto* holder = dynamic_cast<const Holder<T>*>(m_steps.get());
        return holder != nullptr ? &holder->change : nullptr;
    }

private:
    template <class T>
    struct Holder;
    std::shared_ptr<const Steps> m_steps;
};

/// How much can go wrong. The pipeline derives the confirmation from it.
enum class Safety {
    Safe,        ///< Nothing is lost and no client is disturbed.
    Disruptive,  ///< Clients may notice.
    Destructive, ///< Data is gone afterwards.
};

/// One line of "before -> after".
struct PlanLine {
    /// Whether the short plan of a command shows the line. The window, JSON and the audit log ignore this.
    enum class Weight {
        Routine,   ///< Never: it states the usual, or what a sentence says too.
        Usual,     ///< If there is room. Otherwise it is counted.
        Essential, ///< Always: nothing else says that something is left out or unknown.
    };
    QString what;           ///< "retention.ms", "partition 3"
    QString before;         ///< Empty if it did not exist.
    QString after;          ///< Empty if it will not exist.
    QString note = {};      ///< What it amounts to: "1,204 read again".
    bool isContent = false; ///< It comes from a message, so it is shown but never written to the audit log.
    bool isInCopy = false;  ///< It is deleted, but a copy of the messages would bring it back.
    Weight weight = Weight::Usual;
    bool operator==(const PlanLine&) const = default;
};

/// Returns the line with the weight Routine, if `isRoutine` is true.
PlanLine routine(PlanLine line, bool isRoutine = true);
/// Returns the line with the weight Essential.
PlanLine essential(PlanLine line);

/// A fact that a plan relies on. The pipeline plans again before it applies or undoes, and compares facts by key.
struct Assumption {
    QString key;       ///< Stable and untranslated, because it is stored: "topic-id:orders".
    QString value;     ///< Untranslated.
    QString statement; ///< A sentence for the plan: "orders contains no messages."
    QString ifBroken;  ///< A clause for the refusal: "orders was deleted and created again".
    /// For a count that keeps growing: the assumption holds while the value is at most this.
    std::optional<qint64> atMost = {};
};

/// Someone who will notice a change.
struct Affected {
    enum class Kind { Group, Producers, User, Connector, Clients };
    Kind kind = Kind::Group;
    QString name;          ///< "billing", or a translated word such as "Producers".
    QString effect;        ///< "Has no members, and 18,400 unread messages."
    bool isHarmed = false; ///< It loses, repeats or is refused something, or Samsa could not find out.
    QString replaces = {}; ///< The plan's warning that says the same. The window shows this row instead.
    bool operator==(const Affected&) const = default;
};

/// What a change would do although the user did not ask for it. See harm.h.
struct Harm {
    HarmKind kind;
    QString text; ///< What would happen, and how to avoid it, in translated sentences.
    bool operator==(const Harm&) const = default;
};

/// The page of the window that shows the result of a change.
struct ResultLink {
    QString page = {}; ///< The kind of page, as in a samsa: link. It is empty if there is nothing to show.
    QString name = {};
    QMap<QString, QString> view = {};
    QString text = {}; ///< "Open topic"
};

struct Plan {
    // A change's plan() fills in these.
    Change change;    ///< The change with everything decided, such as offsets. Empty if planning decided nothing.
    QString title;    ///< "Delete topic orders"
    QString action;   ///< "Delete topic": the button that applies it.
    QString doneText; ///< "Deleted topic orders"
    QString target;   ///< "orders", for the audit log.
    QString subject;  ///< The name of the topic, group, user or subject, if the change concerns exactly one.
    QString headline; ///< The main consequence, in one sentence. If it is empty, the first loss or consequence is.
    QList<PlanLine> lines;
    QList<Affected> affected;
    ResultLink result;
    QList<Harm> harms;        ///< The pipeline applies the plan only if all of their kinds are `allowed`.
    QStringList warnings;     ///< Sentences that could change a careful person's mind.
    QStringList details;      ///< All other remarks. They are shown on request.
    QStringList consequences; ///< Sentences about what follows.
    QStringList losses;       ///< Sentences about data that is gone afterwards, as the user asked.
    /// Replaces `losses` if a copy of the messages is kept first, so these sentences do not say "for good".
    QStringList lossesWithCopy;
    QList<Assumption> assumptions;
    /// A fingerprint of the values that the change overwrites. Audit entries store it, so the facts that go into it
    /// must never change; a new fact becomes an assumption.
    QString expectation;
    QString command; ///< The equivalent with Kafka's own tools or curl, if there is one.
    /// The servers beside Kafka that it writes to. Their clients refuse any other. A change that needs the schema
    /// registry does not have to name it.
    QList<client::Server> servers;
    Safety safety = Safety::Safe;
    bool hasSteps = false;      ///< It takes several requests, so a failure may leave it partly applied.
    Change undo;                ///< Empty if it cannot be undone.
    QString undoText;           ///< How it is undone, or why it cannot be. Never empty.
    bool undoIsPartial = false; ///< Something stays changed after the undo, and `undoText` names it.
    /// What the undo's plan will find once the change has settled. If this is null, the undo is planned right after
    /// the change to find out.
    std::shared_ptr<const Plan> settledUndo;
    std::function<QString(int)> titleOfMany;    ///< "Delete 9 topics", for a batch of changes like this one.
    std::function<QString(int)> headlineOfMany; ///< "9 topics and their messages will be permanently deleted."
    bool linesOmitTarget = false;               ///< A batch has to put the target before each line.

    // The pipeline fills in these.
    QString samsaCommand;
    QString loggedCommand; ///< A change sets this if its command has message content, which the audit log may not hold.
    std::optional<Error> serverLock; ///< Another cluster's connection locks one of `servers`.
    QString typeToConfirm;           ///< What the user has to type; empty if a click is enough.
    QString copyNote;                ///< The space that a copy of the messages takes. Empty if none can be kept.
    bool keepsCopy = false;          ///< The change keeps that copy first.
    qint64 undoes = 0;               ///< The audit entry that this plan takes back.

    QList<HarmKind> allowed; ///< The user has named these with --allow, or has ticked their check boxes.
};

/// What a change's verify() found.
struct Verified {
    QString text;      ///< "6 partitions, 3 replicas"
    bool seen = false; ///< Whether the cluster shows the change yet.
};

/// A digest of facts, for Plan::expectation.
QString fingerprint(const QStringList& facts);

template <class T>
struct Change::Holder final : Change::Steps {
    explicit Holder(T value)
        : change(std::move(value)) {}
    [[nodiscard]] ChangeType type() const override {
        if constexpr (requires { change.combinedType(); }) // A batch needs whatever its parts need.
            return change.combinedType();
        else
            return T::type();
    }
    [[nodiscard]] QJsonObject toJson() const override { return change.toJson(); }
    [[nodiscard]] QList<QStringList> commands() const override { return change.commands(); }
    Result<Plan> plan(Context& context) const override { return change.plan(context); }
    Result<QString> apply(const client::ApprovedPlan& approved, Context& context) const override {
        return change.apply(approved, context);
    }
    Result<Verified> verify(const Plan& plan, Context& context) const override { return change.verify(plan, context); }
    [[nodiscard]] QString auditKind() const override {
        if constexpr (requires { change.auditKind(); })
            return change.auditKind();
        else
            return T::type().kinds.first().name;
    }
    [[nodiscard]] bool isLongRunning() const override {
        return requires { change.stop(); };
    }
    void stop() const override {
        if constexpr (requires { change.stop(); })
            change.stop();
    }

    T change;
};

} // namespace models::operations

Q_DECLARE_METATYPE(models::operations::Plan)
