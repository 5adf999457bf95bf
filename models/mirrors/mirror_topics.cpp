#include "models/mirrors/mirror_topics.h"

#include "models/serdes/mirror_records.h"

#include <QRegularExpression>

namespace models::mirrors {

using namespace Qt::StringLiterals;

bool isMirrorTopic(const QString& name) {
    return (name.startsWith(u"mm2-") && name.endsWith(u"internal")) ||
           serdes::mirrorTopicKind(name.toStdString()) != serdes::MirrorTopicKind::None;
}

QStringList systemTopicPatterns() {
    return {u"mm2-.*internal"_s, uR"(.*\.replica)"_s, u"__.*"_s,
            u"_schemas"_s,       u"_confluent.*"_s,   u"connect-(configs|offsets|status)"_s};
}

bool isDataTopic(const client::TopicState& topic) {
    static const QRegularExpression system(QRegularExpression::anchoredPattern(systemTopicPatterns().join(u'|')));
    return !topic.internal && !isMirrorTopic(topic.name) && !system.match(topic.name).hasMatch();
}

bool isSeparator(QStringView text) {
    return !text.isEmpty() && std::ranges::all_of(text, [](QChar c) { return c == u'.' || c == u'-' || c == u'_'; });
}

} // namespace models::mirrors
