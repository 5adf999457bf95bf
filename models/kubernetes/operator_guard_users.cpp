// What the User Operator does to ACLs, quotas and SCRAM users, and the Cluster Operator to the default quota.
#include "models/access/alter_acls.h"
#include "models/access/alter_scram_user.h"
#include "models/access/grant_access.h"
#include "models/kubernetes/operator_guard_review.h"
#include "models/maintenance/alter_quota.h"

#include <QJsonArray>
#include <QRegularExpression>
#include <QVersionNumber>

namespace models::kubernetes::guard {
namespace {

using namespace Qt::StringLiterals;
using strimzi::valueAt;

constexpr QLatin1String kUserPrefix("User:");

QJsonValue kafkaValue(Review& review, const QString& path) {
    return valueAt(review.kafka() != nullptr ? review.kafka()->found : QJsonObject(), path);
}

/// Whether the operator is told to leave this user alone while it has no KafkaUser.
bool isIgnoredUser(const QString& user, Review& review) {
    const auto version =
        QVersionNumber::fromString(kafkaValue(review, u"status/operatorLastSuccessfulVersion"_s).toString());
    if (!version.isNull() && version < QVersionNumber(0, 48)) // These releases have a fixed list.
        return user == u"*" || user == u"ANONYMOUS";
    for (const QJsonValue variable :
         kafkaValue(review, u"spec/entityOperator/template/userOperatorContainer/env"_s).toArray()) {
        if (variable[u"name"] != u"STRIMZI_IGNORED_USERS_PATTERN"_s)
            continue;
        const QRegularExpression pattern(QRegularExpression::anchoredPattern(variable[u"value"].toString()));
        if (variable[u"value"].isString() && pattern.isValid())
            return pattern.match(user).hasMatch();
        review.warn(Review::tr("Samsa cannot evaluate STRIMZI_IGNORED_USERS_PATTERN, which may exempt %1."), user);
    }
    return false;
}

/// The KafkaUser that decides about a Kafka user.
struct ManagedUser {
    QString name;
    Draft* draft = nullptr;
};

/// Returns the user's KafkaUser. If there is none and the step `grants` something, it starts a new one or says why
/// there can be none. The draft is null if the step needs no further look.
ManagedUser managedUser(const QString& user, bool grants, Review& review) {
    const auto name = strimzi::userNameOf(user);
    Declared* users = name ? review.users() : nullptr;
    if (users == nullptr || !users->isOperated)
        return {};
    const auto existing = users->drafts.find(name->resource);
    if (existing != users->drafts.end() && !existing->wanted.isEmpty()) {
        if (strimzi::usesCertificate(existing->wanted) == name->hasCertificate)
            return {name->resource, &*existing};
        if (grants)
            review.warnOfRevert(
                name->hasCertificate
                    ? Review::tr("The KafkaUser %1 has no certificate, so Strimzi's User Operator will delete whatever "
                                 "is given to its name with \"CN=\" in front.")
                    : Review::tr("The KafkaUser %1 logs in with a certificate, so Strimzi's User Operator will delete "
                                 "whatever is given to its name without \"CN=\" in front."),
                name->resource, *users);
        return {};
    }
    if (!grants)
        return {};
    if (isIgnoredUser(user, review)) {
        review.note(Review::tr("Strimzi's User Operator is configured to ignore %1."), user);
        return {};
    }
    if (!strimzi::isResourceName(name->resource)) {
        review.warnOfRevert(Review::tr("Strimzi's User Operator will delete the ACLs, quotas and SCRAM-SHA-512 "
                                       "password of %1, because no KafkaUser can have such a name. Choose another "
                                       "name, or add it to the operator's STRIMZI_IGNORED_USERS_PATTERN."),
                            user, *users);
        return {};
    }
    Draft& draft = users->drafts[name->resource];
    draft.wanted = strimzi::newResource(u"KafkaUser"_s, name->resource, users->place);
    if (name->hasCertificate)
        strimzi::setValueAt(draft.wanted, u"spec/authentication/type"_s, u"tls-external"_s);
    return {name->resource, &draft};
}

/// `sentence` is for a user that has a KafkaUser.
void offerUser(const QString& sentence, const ManagedUser& user, Review& review) {
    review.warnOfRevert(user.draft->found.isEmpty()
                            ? Review::tr("Strimzi's User Operator will delete the ACLs, quotas and SCRAM-SHA-512 "
                                         "password of %1, because there is no KafkaUser with that name.")
                            : sentence,
                        user.name, *review.users());
    review.markOffered();
}

/// With another authorizer, the operator does not touch ACLs.
bool operatorManagesAcls(Review& review) {
    const QJsonValue authorization = kafkaValue(review, u"spec/kafka/authorization"_s);
    return authorization[u"type"].toString(u"simple"_s) == u"simple" || authorization[u"supportsAdminApi"].toBool() ||
           authorization[u"delegateToKafkaAcls"].toBool();
}

void reviewAcl(const client::AclRule& rule, bool isAdded, Review& review) {
    if (!rule.principal.startsWith(kUserPrefix) || !operatorManagesAcls(review))
        return;
    const ManagedUser user = managedUser(rule.principal.sliced(kUserPrefix.size()), isAdded, review);
    if (user.draft == nullptr || strimzi::hasAcl(user.draft->wanted, rule) == isAdded)
        return;
    if (!strimzi::canExpress(rule))
        return review.warnOfRevert(Review::tr("A KafkaUser cannot express this kind of ACL, so Strimzi's User Operator "
                                              "will take it away from %1."),
                                   user.name, *review.users());
    if (isAdded)
        strimzi::addAcls(user.draft->wanted, {rule});
    else
        strimzi::removeAcl(user.draft->wanted, rule);
    offerUser(Review::tr("Strimzi's User Operator will revert the ACLs of %1 to what the KafkaUser says."), user,
              review);
}

/// Makes the changes in the quotas at `path`. Returns whether they said something else.
bool editQuotas(QJsonObject& resource, const QString& path, const client::QuotaChanges& limits, const QString& name,
                Review& review) {
    const QJsonObject before = resource;
    for (const auto& [limit, value] : limits.asKeyValueRange())
        if (value && !strimzi::canExpress(limit, *value))
            review.warn(Review::tr("Strimzi will revert this quota of %1, and its resources cannot express it: they "
                                   "take only whole numbers up to 2147483647."),
                        name);
        else if (const QString field = strimzi::quotaField(limit); !field.isEmpty())
            strimzi::setValueAt(resource, path + u'/' + field, value ? *value : QJsonValue(QJsonValue::Undefined));
    return resource != before;
}

void reviewDefaultQuota(const client::QuotaChanges& limits, Review& review) {
    Draft* kafka = review.kafka();
    if (kafka == nullptr)
        return;
    const QString& name = review.cluster().name;
    const bool hasPlugin = valueAt(kafka->found, u"spec/kafka/quotas/type"_s) == u"strimzi"_s;
    QJsonObject wanted = kafka->wanted;
    if (!editQuotas(wanted, u"spec/kafka/quotas"_s, limits, name, review))
        return;
    review.warnOfRevert(Review::tr("Strimzi's Cluster Operator will revert the default user quota to what the Kafka "
                                   "resource %1 says."),
                        name, {.drafts = {{name, *kafka}}});
    if (hasPlugin) // Its quotas have other fields, and exclude Kafka's own.
        return;
    strimzi::setValueAt(wanted, u"spec/kafka/quotas/type"_s, u"kafka"_s);
    kafka->wanted = wanted;
    review.markOffered();
}

void reviewQuota(const maintenance::AlterQuota& change, Review& review) {
    if (change.entity.keys() != QStringList{u"user"_s})
        return;
    if (!change.entity.first())
        return reviewDefaultQuota(change.limits, review);
    const bool grants =
        std::ranges::any_of(change.limits, [](const std::optional<double>& value) { return value.has_value(); });
    const ManagedUser user = managedUser(*change.entity.first(), grants, review);
    if (user.draft != nullptr && editQuotas(user.draft->wanted, u"spec/quotas"_s, change.limits, user.name, review))
        offerUser(Review::tr("Strimzi's User Operator will revert the quotas of %1 to what the KafkaUser says."), user,
                  review);
}

void reviewPassword(const access::AlterScramUser& change, Review& review) {
    const client::ScramUpsert& credential = change.credential;
    if (credential.mechanism == client::ScramMechanism::Sha256) // The operator knows only SCRAM-SHA-512.
        return;
    const bool isSet = !change.deletes();
    const ManagedUser user = managedUser(credential.user, isSet, review);
    if (user.draft == nullptr || strimzi::usesCertificate(user.draft->wanted))
        return;
    QJsonObject& wanted = user.draft->wanted;
    const QJsonValue authentication = valueAt(wanted, u"spec/authentication"_s);
    if (!isSet) {
        if (authentication.isUndefined())
            return;
        strimzi::setValueAt(wanted, u"spec/authentication"_s, QJsonValue::Undefined);
        return offerUser(Review::tr("Strimzi's User Operator will create the password of %1 again, as long as the "
                                    "KafkaUser asks for one."),
                         user, review);
    }
    const QString reverts =
        Review::tr("Strimzi's User Operator will revert the password of %1 to what the KafkaUser says.");
    if (const QJsonValue secret = authentication[u"password"][u"valueFrom"][u"secretKeyRef"]; secret.isObject()) {
        review.warnOfRevert(reverts, user.name, *review.users());
        return review.warn(Review::tr("Change the password in the Secret %1 instead."),
                           secret[u"name"].toString() + u" ("_s + secret[u"key"].toString() + u')');
    }
    strimzi::setValueAt(wanted, u"spec/authentication"_s, strimzi::scramAuthentication(user.name));
    offerUser(reverts, user, review);
    review.warn(Review::tr("Before you apply the resource, put the password into the Secret %1, under the key "
                           "\"password\"."),
                strimzi::passwordSecret(user.name));
}

} // namespace

void reviewUsers(const operations::Change& step, Review& review) {
    if (const auto* acls = step.as<access::AlterAcls>()) {
        for (const auto& rule : acls->add)
            reviewAcl(rule, true, review);
        for (const auto& rule : acls->remove)
            reviewAcl(rule, false, review);
    }
    if (const auto* quota = step.as<maintenance::AlterQuota>())
        reviewQuota(*quota, review);
    if (const auto* user = step.as<access::AlterScramUser>())
        reviewPassword(*user, review);
    if (const auto* grant = step.as<access::GrantAccess>())
        for (const auto& part : grant->parts)
            reviewUsers(part, review);
}

} // namespace models::kubernetes::guard
