#include "app/desktop/time_places.h"

#include "models/base/format.h"
#include "models/base/moment.h"

#include <QCoreApplication>

namespace app::desktop {

QList<ui::shell::PaletteItem> messagesAt(const ui::shell::Location& shown, const QString& words) {
    static const QStringList ofTopics{QStringLiteral("messages"),    QStringLiteral("send"),
                                      QStringLiteral("deadletters"), QStringLiteral("partitions"),
                                      QStringLiteral("activity"),    QStringLiteral("topic-settings")};
    if (shown.cluster.isEmpty())
        return {};
    auto moment = models::parseMoment(words);
    QString topic = ofTopics.contains(shown.kind) ? shown.name : QString();
    if (!moment) { // the first word may be the topic
        moment = models::parseMoment(words.section(u' ', 1));
        topic = words.section(u' ', 0, 0);
    }
    if (!moment || topic.isEmpty())
        return {};
    const QString text = words.startsWith(topic + u' ')
                             ? words
                             : QCoreApplication::translate("TimePlaces", "%1 in %2").arg(words, topic);
    return {
        {QCoreApplication::translate("TimePlaces", "Messages"),
         text,
         models::format::dateTime(*moment).left(19),
         {shown.cluster, QStringLiteral("messages"), topic, {{QStringLiteral("time"), models::momentText(*moment)}}},
         {},
         true}};
}

} // namespace app::desktop
