#include "models/mirrors/mirror_topics.h"

#include "models/base/names.h"
#include "models/serdes/mirror_records.h"

#include <QRegularExpression>

namespace models::mirrors {

using namespace Qt::StringLiterals;

bool isMirrorTopic(const QString& name) {
    return ownerOfTopic(name) == TopicOwner::MirrorMaker ||
           serdes::mirrorTopicKind(name.toStdString()) != serdes::MirrorTopicKind::None;
}

QStringList systemTopicPatterns() {
    return internalTopicPatterns() << uR"(.*\.replica)"_s;
}

bool isDataTopic(const client::TopicState& topic) {
    return !topic.internal && !isMirrorTopic(topic.name) && !isInternalTopic(topic.name) &&
           !topic.name.endsWith(u".replica");
}

bool isSeparator(QStringView text) {
    return !text.isEmpty() && std::ranges::all_of(text, [](QChar c) { return c == u'.' || c == u'-' || c == u'_'; });
}

} // namespace models::mirrors
