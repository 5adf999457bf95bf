#include "ui/sql/sql_words.h"

#include "models/sql/query.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QSet>

namespace ui::sql {

using namespace Qt::StringLiterals;

QString nameInQuery(const QString& name) {
    return models::sql::isPlainName(name) ? name : u'"' + QString(name).replace(u'"', u"\"\""_s) + u'"';
}

QStringList parametersIn(const QString& sql) {
    static const QRegularExpression token(uR"('[^']*'?|"[^"]*"?|--[^\n]*|/\*.*?\*/|(?<![\w$])[:@$](\w+))"_s,
                                          QRegularExpression::DotMatchesEverythingOption |
                                              QRegularExpression::UseUnicodePropertiesOption);
    QStringList names;
    for (const auto& match : token.globalMatch(sql))
        if (match.capturedLength(1) > 0)
            names.append(match.captured(1));
    names.removeDuplicates();
    return names;
}

QStringList topicsIn(const QString& sql, const QStringList& topics) {
    static const QRegularExpression separator(u"[^\\w.-]+"_s);
    const QStringList words = sql.split(separator);
    const QSet<QString> known(words.begin(), words.end());
    QStringList named = topics;
    named.removeIf([&known](const QString& topic) { return !known.contains(topic); });
    return named;
}

namespace {
struct ExampleText {
    Q_DECLARE_TR_FUNCTIONS(SqlExamples)
};
} // namespace

QList<std::pair<QString, QString>> exampleQueries(const QStringList& topics) {
    QList<std::pair<QString, QString>> all;
    const auto has = [&topics](const char* topic) { return topics.contains(QLatin1String(topic)); };
    if (has("payments") && has("orders") && has("shipments"))
        all = {
            {ExampleText::tr("How many payments failed, by reason?"),
             u"SELECT reason, count(*) FROM payments WHERE status = 'declined' GROUP BY reason"_s},
            {ExampleText::tr("Which orders have no shipment?"),
             u"SELECT orderId, customerId, total FROM orders o\nWHERE NOT EXISTS (SELECT 1 FROM shipments s WHERE s.orderId = o.orderId)"_s},
            {ExampleText::tr("What is each customer's latest order?"),
             u"SELECT key, value->>'orderId' AS orderId, value->>'total' AS total FROM latest('orders') ORDER BY key"_s}};
    if (!topics.isEmpty()) {
        const QString topic = has("payments") ? u"payments"_s : topics.first();
        all +=
            {{ExampleText::tr("Which messages of %1 were sent twice?").arg(topic),
              u"SELECT key, count(*), value FROM %1 GROUP BY key, value HAVING count(*) > 1"_s.arg(nameInQuery(topic))},
             {ExampleText::tr("What is the latest value of each key in %1?").arg(topic),
              u"SELECT key, value FROM latest('%1')"_s.arg(topic)},
             {ExampleText::tr("What do the messages of %1 look like?").arg(topic),
              u"SELECT * FROM %1 LIMIT 100"_s.arg(nameInQuery(topic))}};
    }
    return all << std::pair(ExampleText::tr("Which groups are behind?"),
                            u"SELECT \"group\", lag FROM groups WHERE lag > 0"_s);
}

QList<widgets::Completion> completions(const QString& sql, int position, const QStringList& topics,
                                       const QStringList& columns) {
    constexpr int kLookBack = 300;
    constexpr qsizetype kOffersMax = 50;
    static const QRegularExpression table(uR"((?:\b(?:from|join)\s+("?[\w.-]*)|\blatest\s*\(\s*'([\w.-]*))\z)"_s,
                                          QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression column(uR"((?<![\w:@$])["]?\w{2,}\z)"_s);
    const QString before = sql.first(position).right(kLookBack);
    const auto ofTable = table.match(before);
    const bool isArgument = ofTable.capturedStart(2) >= 0;
    const QString typed = ofTable.hasMatch() ? ofTable.captured(isArgument ? 2 : 1) : column.match(before).captured();
    if (!ofTable.hasMatch() && (typed.isEmpty() || sql.first(position).count(u'\'') % 2 != 0))
        return {};
    const QString prefix = typed.sliced(typed.startsWith(u'"') ? 1 : 0);
    const QChar quote = isArgument ? u'\'' : u'"';
    const int closing = (isArgument || prefix != typed) && sql.sliced(position).startsWith(quote) ? 1 : 0;
    const QStringList names = isArgument           ? topics
                              : ofTable.hasMatch() ? topics + models::sql::clusterTableNames()
                                                   : columns;
    QList<widgets::Completion> offers;
    for (const auto& name : names)
        if (const QString written = isArgument ? name + quote : nameInQuery(name);
            name.startsWith(prefix, Qt::CaseInsensitive) && written != typed && offers.size() < kOffersMax)
            offers.append(
                {name,
                 {},
                 {position - static_cast<int>(typed.size()), static_cast<int>(typed.size()) + closing, written}});
    return offers;
}

} // namespace ui::sql
