#pragma once
// What the checks of access share: how the cluster reads its ACLs, and what its groups need of them.

#include "models/access/broker_security.h"
#include "models/access/stopped_groups.h"
#include "models/review/checks.h"

namespace models::review {

class AccessFacts {
public:
    /// `facts` must have ACLs, and outlive this object.
    explicit AccessFacts(const Facts& facts);

    [[nodiscard]] const access::Evaluator& evaluator() const { return m_evaluator; }
    [[nodiscard]] const access::BrokerSecurity& security() const { return m_security; }
    [[nodiscard]] access::AclDialect dialectOf(const client::AclRule& rule) const;
    /// Why the ACL matches nobody, or an empty text. An operation that its resource lacks does not count.
    [[nodiscard]] QString whyIneffective(client::AclRule rule) const;
    /// Whether it is a super user, a broker or the login of this review. These are expected to have broad access.
    [[nodiscard]] bool isAdministrator(const QString& principal) const { return m_administrators.contains(principal); }
    /// Whether the ACL allows more than one client needs, and its principal is no administrator.
    [[nodiscard]] bool isWide(const client::AclRule& rule) const;
    /// Whether the brokers may log in to each other as this principal. Kafka does not say under which name they do.
    [[nodiscard]] bool mayBeBroker(const QString& principal) const;
    /// Returns the fix, or only advice if it deletes the last ACLs of a topic or the cluster and may thereby open it.
    [[nodiscard]] Fix unlessOpening(const Fix& fix) const;
    /// What the running groups are doing. With `withStopped`, also what the others have committed offsets for.
    [[nodiscard]] QList<access::GroupWork> work(bool withStopped) const;

private:
    const Facts& m_facts;
    access::BrokerSecurity m_security;
    access::Evaluator m_evaluator;
    QSet<QString> m_administrators;
    QStringList m_topics; ///< They are sorted.
    QSet<QString> m_groups;
};

/// Makes the fix a harm, because it takes away ACLs that a client without a group may be using.
Fix withLockoutOfUnseenClients(Fix fix);

/// A row for each ACL.
PlainTable aclTable(const QList<client::AclRule>& rules);
/// The principals, and the names that the ACLs have exactly.
QStringList subjectsOfAcls(const QList<client::AclRule>& rules);

/// One finding for each principal whose ACLs are too wide.
Result<Checked> findWideAccess(const Facts& facts);

} // namespace models::review
