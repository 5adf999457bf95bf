#include "models/base/engine_errors.h"

#include "models/base/language.h"
#include "models/base/reason.h"

namespace models {

SentenceTable messageTableOf(std::initializer_list<std::span<const MessageTemplate>> groups) {
    SentenceTable table;
    for (const auto& templates : groups)
        for (const auto& each : templates)
            table.add(QString::fromUtf8(each.source), each.source, each.nested);
    return table;
}

QString translatedLibraryMessage(const std::string& english) {
    if (!language::isTranslated())
        return QString::fromStdString(english);
    static const SentenceTable table = messageTableOf({libraryMessageTemplates()});
    return table.reworded(QString::fromStdString(english), Reason::tr);
}

} // namespace models
