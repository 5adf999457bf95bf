#pragma once
// "May this principal do that, and which ACL decides?" The engine's authorizer (embedded-broker/security) gives every
// answer. This class only finds the ACLs to hand to it, and adds the wildcards of providers. Pure values; any thread.

#include "models/access/names.h"

#include <QHash>
#include <memory>
#include <optional>

namespace models::access {

/// What decides beside the ACLs.
struct AuthorizerSettings {
    QStringList superUsers = {}; ///< Those that the cluster reveals.
    /// allow.everyone.if.no.acl.found. If it is not known, the answers assume that it is false.
    std::optional<bool> allowsEveryone = {};
    bool honorsSubnets = false; ///< Otherwise, an ACL whose host is 10.0.0.0/8 matches no client.
};

struct Question {
    QString principal; ///< "User:billing"
    /// An address, or a subnet for any of its addresses. An empty host stands for those that no ACL names.
    QString host;
    client::AclResource resource = client::AclResource::Topic;
    QString name;
    bool operator==(const Question&) const = default;
};

enum class Verdict { Allowed, Denied, NoRule };

/// The answer for one operation. Numbers are places in Evaluator::rules().
struct Decision {
    client::AclOperation operation = client::AclOperation::Unknown;
    Verdict verdict = Verdict::NoRule;
    /// The deciding ACL: of several, the one with the narrowest name, principal and operation. An operation is allowed
    /// without one for a super user, and where the brokers allow everyone because no ACL covers the resource.
    int rule = -1;
    QList<int> overruled;        ///< The ACLs that would allow it without the denial.
    bool implied = false;        ///< It is allowed because the ACL's operation includes this one.
    QStringList hostsThatDiffer; ///< If no host was asked about: those from which the answer is the opposite.
    bool operator==(const Decision&) const = default;
};

class Evaluator {
public:
    explicit Evaluator(QList<client::AclRule> rules = {}, AuthorizerSettings settings = {});

    [[nodiscard]] const QList<client::AclRule>& rules() const { return m_rules; }
    [[nodiscard]] const AuthorizerSettings& settings() const { return m_settings; }
    /// Those of `operations` that a broker allows. It is faster than decide(), because it explains nothing.
    [[nodiscard]] QList<client::AclOperation> allowed(const Question& question,
                                                      const QList<client::AclOperation>& operations) const;
    [[nodiscard]] bool allows(const Question& question, client::AclOperation operation) const;
    [[nodiscard]] Decision decide(const Question& question, client::AclOperation operation) const;
    /// For each operation that the resource has.
    [[nodiscard]] QList<Decision> decideAll(const Question& question) const;
    /// The ACLs for this principal, or for everyone, that cover this resource, from any host.
    [[nodiscard]] QList<int> about(const Question& question) const;
    /// Like about(), but an empty principal or name stands for all.
    [[nodiscard]] QList<int> relevantRules(const Question& question) const;
    /// The principals of the ACLs that cover this resource, sorted.
    [[nodiscard]] QStringList principalsOn(client::AclResource resource, const QString& name) const;
    /// Whether no ACL covers the resource, so that allow.everyone.if.no.acl.found decides.
    [[nodiscard]] bool nothingWritten(client::AclResource resource, const QString& name) const;
    /// Every principal that an ACL names, including User:*, sorted.
    [[nodiscard]] QStringList principals() const;

private:
    struct Index;
    [[nodiscard]] const Index& index() const;
    [[nodiscard]] QStringList hostsThatDiffer(Question question, client::AclOperation operation, bool isAllowed) const;

    QList<client::AclRule> m_rules;
    AuthorizerSettings m_settings;
    std::shared_ptr<Index> m_index; ///< The first question fills it. Copies share it.
};

/// Whether an ACL with this operation and permission allows or denies `asked`.
bool includes(const client::AclRule& rule, client::AclOperation asked);

} // namespace models::access
