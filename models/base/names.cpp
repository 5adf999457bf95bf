#include "models/base/names.h"

#include "embedded-broker/base/names.h"

#include <QRegularExpression>

namespace models {

QStringList internalTopicPatterns() {
    // One for each owner after the user, in their order. The first match counts. MirrorMaker splits them at commas.
    return {QStringLiteral(
                "__(?:consumer_offsets|transaction_state|share_group_state|cluster_metadata|remote_log_metadata)"),
            QStringLiteral("_schemas"),
            QStringLiteral("(?:.*[-_.])?(?:kafka)?connect[-_.](?:.*[-_.])?(?:offsets?|configs?|status|statuses)"),
            QStringLiteral("mm2-.*internal|.*[.]checkpoints[.]internal"),
            QStringLiteral("(?:__|_schemas|_confluent|_redpanda|_aiven|_internal_connectors_).*")};
}

TopicOwner ownerOfTopic(const QString& name) {
    static const QRegularExpression owners(
        QRegularExpression::anchoredPattern(QString(u'(' + internalTopicPatterns().join(u")|(") + u')')));
    if (!name.startsWith(u'_') && !name.endsWith(u"internal") && !name.contains(u"connect")) // This is much faster.
        return TopicOwner::User;
    return static_cast<TopicOwner>(std::max(0, owners.match(name).lastCapturedIndex()));
}

bool matchesGlob(QStringView glob, QStringView text, bool onlyStars) {
    if (!hasWildcards(glob))
        return glob == text;
    return broker::matchesGlob(glob.toUtf8().toStdString(), text.toUtf8().toStdString(), onlyStars);
}

bool namesSecret(QStringView setting) {
    return broker::namesSecret(setting.toUtf8().toStdString());
}

} // namespace models
