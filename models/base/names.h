#pragma once
// What names mean: whose topic it is, whether a setting is a secret, and what a pattern matches.

#include <QStringList>

namespace models {

enum class TopicOwner {
    User,
    Kafka,
    Registry,
    Connect,
    MirrorMaker,
    Vendor, ///< A distribution or a provider. Names that begin with two underscores are left to them.
};

/// It goes by the usual names, so a Connect cluster whose topics do not have "connect" in them counts as the user's.
TopicOwner ownerOfTopic(const QString& name);
/// Whether it is any program's own topic.
inline bool isInternalTopic(const QString& name) {
    return ownerOfTopic(name) != TopicOwner::User;
}
/// Regular expressions for whole names that match all internal topics, as MirrorMaker's topics.exclude takes them.
QStringList internalTopicPatterns();

/// These two are those of embedded-broker/base/names.h.
bool matchesGlob(QStringView glob, QStringView text, bool onlyStars = false);
bool namesSecret(QStringView setting);

inline bool hasWildcards(QStringView text) {
    return text.contains(u'*') || text.contains(u'?');
}

} // namespace models
