#pragma once
// The rules that say which fields of a cluster's messages are masked, and how. Values; any thread.

#include "models/base/error.h"

#include <QJsonArray>
#include <QList>
#include <QStringList>
#include <memory>

namespace models::store {
class Database;
}

namespace models::masking {

class RepeatedKeys;

enum class Method {
    Remove,    ///< The field is left out, or is null or empty where the schema requires it.
    Hide,      ///< The field gets a constant of its type.
    LastFour,  ///< All but the last four characters are replaced.
    Pseudonym, ///< Equal values get the same substitute, which is valid for the field.
    Show,      ///< The field stays as it is, although a rule masks a group that contains it.
};
/// In the order in which they are offered.
inline constexpr Method kMethods[] = {Method::Pseudonym, Method::LastFour, Method::Hide, Method::Remove, Method::Show};
/// "remove", "hide", "last4", "pseudonym" or "show", as in commands and in storage.
QString toId(Method method);
/// The translated name, such as "Keep last 4".
QString toTitle(Method method);

struct Rule {
    QString topic; ///< A name, in which * matches any text.
    QString field; ///< A path as in conditions: value.customer.email, value.items[*].note, key, headers.trace-id.
    Method method = Method::Pseudonym;
    bool operator==(const Rule&) const = default;
};
/// Reads "value.email" or "value.iban=last4".
Result<Rule> parseRule(const QString& topic, const QString& text);
/// The text that parseRule reads.
QString toText(const Rule& rule);
QJsonArray toJson(const QList<Rule>& rules);
Result<QList<Rule>> rulesFromJson(const QJsonArray& json);

/// The field of a rule for a place in a message. `path` is "key", "value" or "headers", and then the names that the
/// tree of fields shows. A name that is a number is taken for any element: value.items[*].note.
QString fieldOf(const QStringList& path);
/// Whether `field`, of a rule or of a MaskNote, masks the place at `path` or a group that contains it.
bool covers(const QString& field, const QStringList& path);

struct Masks {
    QList<Rule> rules = {};
    QByteArray key = {};  ///< The secret of the pseudonyms. It is never shown, logged or exported.
    QString problem = {}; ///< Why the rules are unknown. While it is set, every message is withheld.
    /// Whether the secrets in Kafka Connect's own topics are masked. A cluster's masks have this set, and those of a
    /// copy do not, because a copy of such a topic has to work.
    bool hidesConnectSecrets = false;
    /// Where a Masker notes its substitutes, so that a SubstituteFinder recognizes them later. It may be empty.
    QString substitutesFile = {};
    /// What all readers have found out about keys that repeat a masked field. Without it, a Masker knows only the
    /// messages that it has seen itself.
    std::shared_ptr<RepeatedKeys> repeatedKeys = {};
    /// Dead-letter and retry topics also get the rules of the topic that they are named after. If several rules name
    /// one field, the last of the topic's own counts.
    [[nodiscard]] QList<Rule> rulesFor(const QString& topic) const;
    [[nodiscard]] bool hidesConnectSecretsIn(const QString& topic) const;
    /// Whether the topic is masked whatever it holds. Labels, plans and notes ask this.
    [[nodiscard]] bool appliesTo(const QString& topic) const;
    /// Whether the topic's messages must go through a Masker. Any topic may hold a masked topic's dead letters.
    [[nodiscard]] bool mayApplyTo(const QString& topic) const { return !rules.isEmpty() || appliesTo(topic); }
    /// It ignores `repeatedKeys`.
    bool operator==(const Masks& other) const;
};

/// Reads a cluster's rules, with its key, which is created by the first call. It blocks. Operations use
/// `context.backend<Masks>()` instead, which also asks the cluster for its ID.
Masks loadMasks(store::Database& database, const QString& clusterKey);

} // namespace models::masking
