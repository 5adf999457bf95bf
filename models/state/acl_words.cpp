#include "models/state/acl_words.h"

#include "models/access/names.h"

namespace models::state {

using namespace Qt::StringLiterals;

const QMap<QString, client::AclResource>& aclResourceWords() {
    using enum client::AclResource;
    static const QMap<QString, client::AclResource> words{{u"topic"_s, Topic},
                                                          {u"group"_s, Group},
                                                          {u"cluster"_s, Cluster},
                                                          {u"transactional-id"_s, TransactionalId},
                                                          {u"delegation-token"_s, DelegationToken},
                                                          {u"user"_s, User}};
    return words;
}

const QMap<QString, client::AclOperation>& aclOperationWords() {
    using client::AclOperation;
    static const auto words = [] {
        QMap<QString, AclOperation> all;
        for (int i = static_cast<int>(AclOperation::All); i <= static_cast<int>(AclOperation::TwoPhaseCommit); ++i)
            all.insert(access::nameOf(static_cast<AclOperation>(i)), static_cast<AclOperation>(i));
        return all;
    }();
    return words;
}

bool hasWords(const client::AclRule& rule) {
    return !aclResourceWords().key(rule.resource).isEmpty() && !aclOperationWords().key(rule.operation).isEmpty() &&
           (rule.pattern == client::AclPattern::Literal || rule.pattern == client::AclPattern::Prefixed) &&
           (rule.permission == client::AclPermission::Allow || rule.permission == client::AclPermission::Deny);
}

} // namespace models::state
