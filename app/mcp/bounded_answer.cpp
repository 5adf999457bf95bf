#include "app/mcp/bounded_answer.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace app::mcp {
namespace {

using namespace Qt::StringLiterals;

/// Masking a shorter secret would garble ordinary words, and so reveal it.
constexpr qsizetype kMaskedSecretLengthMin = 8;
constexpr qsizetype kOmissionsListedMax = 20;

struct Shortener {
    qsizetype rowsMax;
    qsizetype charactersMax;
    qsizetype skipRows;
    QStringList secrets;
    QStringList omitted = {};

    QJsonValue shorten(const QJsonValue& value, const QString& name, int depth) {
        if (value.isString())
            return shortenText(value.toString(), name);
        if (value.isArray())
            return shortenList(value.toArray(), name, depth);
        if (!value.isObject())
            return value;
        QJsonObject object = value.toObject();
        for (auto member = object.begin(); member != object.end(); ++member)
            *member = shorten(*member, member.key(), depth + 1);
        return object;
    }

    QString shortenText(QString text, const QString& name) {
        for (const auto& secret : std::as_const(secrets))
            if (secret.size() >= kMaskedSecretLengthMin)
                text.replace(secret, u"[secret]"_s);
        if (text.size() <= charactersMax)
            return text;
        note(u"Texts in \"%1\" are cut after %2 characters."_s.arg(name).arg(charactersMax));
        return text.left(charactersMax - (text[charactersMax].isLowSurrogate() ? 1 : 0)) + u'…';
    }

    QJsonArray shortenList(const QJsonArray& list, const QString& name, int depth) {
        const bool isTable = depth == 1 && list.first().isObject();
        const qsizetype begin = isTable ? std::min(skipRows, list.size()) : 0;
        const qsizetype end = std::min(list.size(), begin + (isTable ? rowsMax : std::max<qsizetype>(rowsMax, 20)));
        if (isTable && end < list.size())
            note(u"\"%1\" has %2 rows, and %3 are shown. Call again with skipRows %4 for the next ones."_s.arg(name)
                     .arg(list.size())
                     .arg(end - begin)
                     .arg(end));
        else if (end - begin < list.size())
            note(u"\"%1\" has %2 entries, and %3 are shown."_s.arg(name).arg(list.size()).arg(end - begin));
        QJsonArray kept;
        for (qsizetype i = begin; i < end; ++i)
            kept.append(shorten(list[i], name, depth + 1));
        return kept;
    }

    void note(const QString& sentence) {
        if (omitted.size() < kOmissionsListedMax && !omitted.contains(sentence))
            omitted.append(sentence);
    }
};

} // namespace

QJsonObject boundedAnswer(const QJsonObject& answer, qsizetype skipRows, const QStringList& secrets) {
    qsizetype rows = kAnswerRowsMax;
    qsizetype characters = kAnswerBytesMax;
    for (;;) {
        Shortener shortener{rows, characters, skipRows, secrets};
        QJsonObject shortened = shortener.shorten(answer, {}, 0).toObject();
        if (!shortener.omitted.isEmpty())
            shortened.insert(u"omitted", QJsonArray::fromStringList(shortener.omitted));
        if (QJsonDocument(shortened).toJson(QJsonDocument::Compact).size() <= kAnswerBytesMax || characters < 100)
            return shortened;
        // Whole rows go first, because skipRows can fetch them later.
        if (rows > 1)
            rows /= 2;
        else
            characters /= 2;
    }
}

} // namespace app::mcp
