#include "models/localcluster/engine_messages.h"

#include "models/base/language.h"
#include "models/base/reason.h"
#include "models/base/sentence_pattern.h"
#include "models/localcluster/engine_message_templates.h"

namespace models::localcluster {

QString translatedMessage(const QString& english) {
    if (!language::isTranslated())
        return english;
    static const SentenceTable table = [] {
        SentenceTable all;
        for (const auto& templates : {clusterMessageTemplates(), settingMessageTemplates()})
            for (const auto& each : templates)
                all.add(QString::fromUtf8(each.source), each.source, each.nested);
        return all;
    }();
    QStringList lines = english.split(u'\n');
    for (QString& line : lines) {
        const bool quotesLog = line.endsWith(u"The end of its log:");
        line = table.reworded(line, Reason::tr);
        if (quotesLog)
            break;
    }
    return lines.join(u'\n');
}

} // namespace models::localcluster
