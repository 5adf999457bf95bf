#include "models/compose/field_guess.h"

#include "models/compose/placeholder.h"

#include <QRegularExpression>
#include <cmath>

using namespace Qt::StringLiterals;

namespace models::compose {
namespace {

using serdes::OutlineType;

/// "billingZipCode" and "BILLING_ZIP_CODE" become "billing zip code".
QString wordsOfName(const std::string& name) {
    static const QRegularExpression boundary(u"(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])|[^A-Za-z0-9]+"_s);
    return QString::fromStdString(name).split(boundary, Qt::SkipEmptyParts).join(u' ').toLower();
}

QString wordsOfOwner(const FieldName& field) {
    return wordsOfName(field.owner.substr(field.owner.rfind('.') + 1));
}

/// `endings` are separated by "|". A plural counts too.
bool endsInOneOf(const QString& words, QStringView endings) {
    for (const auto ending : endings.split(u'|'))
        for (const auto plural : {u"", u"s", u"es"})
            if (const QString wanted = ending.toString().append(QStringView(plural));
                words == wanted || words.endsWith(u' ' + wanted))
                return true;
    return false;
}

bool namesTime(const QString& words) {
    return endsInOneOf(words, u"at|time|timestamp|ts|created|updated|modified|at ms|time ms|timestamp ms|ts ms|epoch");
}

/// `style` is empty, or a space and a word.
QString guessMoment(const QString& words, const QString& style = {}) {
    static const QRegularExpression birth(u"birth|\\bdob\\b|born"_s),
        future(u"expir|\\bdue\\b|until|deadline|scheduled"_s);
    if (words.contains(birth))
        return u"{{past 18y..80y%1}}"_s.arg(style);
    return (words.contains(future) ? u"{{future 90d%1}}"_s : u"{{past 30d%1}}"_s).arg(style);
}

struct NumberGuess {
    QStringView endings;
    double low, high;
};
constexpr NumberGuess kNumberGuesses[]{
    {u"age", 18, 80},
    {u"quantity|qty|count|units|attempt|retries|version|priority|level|rating|star", 1, 5},
    {u"cent|minor|minor unit", 100, 99'900},
    {u"amount|price|total|cost|subtotal|balance|revenue", 5, 900},
    {u"fee|tax|discount|tip|weight|kg", 1, 40},
    {u"salary|income", 30'000, 120'000},
    {u"year", 1990, 2025},
    {u"month", 1, 12},
    {u"day", 1, 28},
    {u"hour", 0, 23},
    {u"minute|second", 0, 59},
    {u"percent|percentage|pct|score|progress|humidity|battery", 0, 100},
    {u"ratio|rate|probability|confidence", 0, 1},
    {u"lat|latitude", -60, 70},
    {u"lon|lng|longitude", -179, 179},
    {u"temperature|temp|celsius", -10, 35},
    {u"port", 1024, 65'535},
    {u"zip|zip code|postcode|postal code", 10'000, 99'999},
    {u"ms|millis|duration|latency", 5, 2000},
    {u"id|number|no", 1000, 9999},
};

QString guessNumber(const FieldName& field, const OutlineType& type) {
    const QString words = wordsOfName(field.name);
    const bool isInteger = type.kind == OutlineType::Kind::Integer;
    constexpr double kLimit = 1e15;
    const double least = std::clamp(type.minimum.value_or(-kLimit), -kLimit, kLimit);
    const double most = std::clamp(type.maximum.value_or(kLimit), -kLimit, kLimit);
    const bool isFree = isInteger && type.multipleOf == 0 && least <= 1;
    if (isFree && most >= INT32_MAX && isOwnId(field))
        return u"{{sequence 1001}}"_s;
    if (isFree && most >= kLimit && namesTime(words))
        return guessMoment(words);
    double low = 1, high = std::max(1000.0, 20 * type.multipleOf);
    const auto* guess = std::ranges::find_if(
        kNumberGuesses, [&words](const NumberGuess& each) { return endsInOneOf(words, each.endings); });
    if (guess != std::end(kNumberGuesses) && type.multipleOf <= 1) {
        low = guess->low;
        high = guess->high;
    }
    const double width = high - low;
    low = std::max(low, least);
    high = std::min(high, most);
    if (low >= high) { // The usual range is not allowed, so one next to the schema's limit is used.
        low = least > -kLimit && least >= high ? least : std::max(least, most - width);
        high = std::min(most, low + width);
    }
    int digits = 0;
    const int digitsMax = isInteger ? 0 : type.scale >= 0 ? std::min(type.scale, 9) : 9;
    const auto rounded = [&digits](double number, bool up) {
        const double unit = std::pow(10.0, digits);
        return (up ? std::ceil(number * unit - 1e-9) : std::floor(number * unit + 1e-9)) / unit + 0.0;
    };
    while (digits < digitsMax && rounded(low, true) >= rounded(high, false))
        ++digits;
    low = rounded(low, true);
    high = std::max(low, rounded(high, false));
    return u"{{%1 %2..%3}}"_s.arg(isInteger ? u"integer"_s : u"decimal"_s, QString::number(low, 'f', digits),
                                  QString::number(high, 'f', digits));
}

/// The first entry that matches counts.
constexpr std::pair<QStringView, QStringView> kTextGuesses[]{
    {u"email|mail|email address", u"{{email}}"},
    {u"first name|firstname|given name|forename", u"{{firstName}}"},
    {u"last name|lastname|family name|surname", u"{{lastName}}"},
    {u"user name|username|login|handle|nickname|user|by", u"{{username}}"},
    {u"phone|mobile|telephone|tel|fax|phone number|mobile number", u"{{phone}}"},
    {u"company|company name|organization|employer|merchant|merchant name|vendor|supplier|brand", u"{{company}}"},
    {u"ip|ip address", u"{{ip}}"},
    {u"street|address|line1|line 1|street name", u"{{street}}"},
    {u"city|town|city name|location", u"{{city}}"},
    {u"zip|zip code|zipcode|postcode|post code|postal code", u"{{zip}}"},
    {u"country name", u"{{country}}"},
    {u"country|country code|nationality", u"{{countryCode}}"},
    {u"currency|currency code", u"{{currency}}"},
    {u"iban", u"{{iban}}"},
    {u"url|uri|link|website|homepage|referrer", u"{{url}}"},
    {u"host|hostname|host name|domain", u"{{word}}.example.com"},
    {u"uuid|guid|event id|request id|correlation id|message id|session id", u"{{uuid}}"},
    {u"trace id|hash|checksum|token|digest", u"{{hex 32}}"},
    {u"sku|code|reference|ref", u"{{pattern [A-Z]{3}-[0-9]{4}}}"},
    {u"product|product name|item|item name|title", u"{{product}}"},
    {u"file name|filename|file", u"{{word}}.txt"},
    {u"name|customer|author|owner|recipient|sender|contact", u"{{name}}"},
    {u"description|comment|note|message|text|reason|summary|body|detail", u"{{sentence}}"},
    {u"status|state", u"{{pick NEW ACTIVE PENDING CLOSED}}"},
    {u"channel|source|platform", u"{{pick web ios android store}}"},
    {u"language|lang", u"{{pick en de fr es ja}}"},
    {u"locale", u"{{pick en-US en-GB de-DE fr-FR}}"},
    {u"region", u"{{pick north south east west}}"},
    {u"color|colour", u"{{pick red green blue black white}}"},
    {u"version", u"{{integer 1..4}}.{{integer 0..12}}.{{integer 0..9}}"},
    {u"amount|price|total", u"{{decimal 5..900}}"},
};

QString guessText(const FieldName& field, const OutlineType& type) {
    static const QHash<QString, QString> formats{
        {u"email"_s, u"{{email}}"_s}, {u"idn-email"_s, u"{{email}}"_s},      {u"uri"_s, u"{{url}}"_s},
        {u"iri"_s, u"{{url}}"_s},     {u"uri-reference"_s, u"{{url}}"_s},    {u"hostname"_s, u"{{word}}.example.com"_s},
        {u"ipv4"_s, u"{{ip}}"_s},     {u"ipv6"_s, u"2001:db8::{{hex 4}}"_s}, {u"json-pointer"_s, u"/{{word}}"_s}};
    const QString words = wordsOfName(field.name), owner = wordsOfOwner(field);
    // A pattern for addresses would yield random domains, which may belong to someone.
    const bool isAddress = type.format == "email" || (type.pattern.contains('@') && endsInOneOf(words, u"email|mail"));
    const std::string byPattern = "{{pattern (" + type.pattern + ")}}";
    if (!type.pattern.empty() && !isAddress && parsePieces(byPattern, 0, std::ssize(byPattern)))
        return QString::fromStdString(byPattern);
    if (const QString known = formats.value(QString::fromStdString(type.format)); !known.isEmpty())
        return known;
    const QString entity = words.contains(u' ') || owner.isEmpty() || owner == u"object" ? words : owner;
    const QString prefix = entity.isEmpty() || entity == u"id" ? u"ID-"_s : QString(entity.left(1).toUpper() + u'-');
    if (isOwnId(field) && !endsInOneOf(words, u"event id|request id|message id"))
        return prefix + u"{{sequence 1001}}"_s;
    if (words == u"name" && endsInOneOf(owner, u"product|item|article|line"))
        return u"{{product}}"_s;
    if (words == u"name" && endsInOneOf(owner, u"company|organization|merchant|vendor|supplier|shop|store"))
        return u"{{company}}"_s;
    if (words == u"state" && endsInOneOf(owner, u"address|location"))
        return u"{{pick CA IL MA NY TX WA}}"_s;
    for (const auto& [endings, text] : kTextGuesses)
        if (endsInOneOf(words, endings))
            return text.toString();
    if (endsInOneOf(words, u"id|key|number|account"))
        return prefix + u"{{integer 1000..9999}}"_s;
    if (endsInOneOf(words, u"date|birthday|dob|birth"))
        return guessMoment(words, u" date"_s);
    return namesTime(words) ? guessMoment(words) : u"{{word}}"_s;
}

} // namespace

bool isOwnId(const FieldName& field) {
    const QString words = wordsOfName(field.name);
    if (!field.isTop || words == u"id")
        return field.isTop;
    return words.endsWith(u" id") && wordsOfOwner(field).startsWith(words.chopped(3));
}

std::string keyFieldOf(const serdes::Outline& outline) {
    const int root = outline.soleAlternative(outline.root);
    std::string found;
    for (const auto& field : root < 0 ? std::vector<serdes::OutlineField>() : outline.at(root).fields) {
        const auto kind = outline.at(field.type).kind;
        if (kind != OutlineType::Kind::Text && kind != OutlineType::Kind::Integer && kind != OutlineType::Kind::Uuid)
            continue;
        const auto& fields = outline.at(root).fields;
        if (field.oneof >= 0 && std::ranges::count(fields, field.oneof, &serdes::OutlineField::oneof) > 1)
            continue;
        if (isOwnId({field.name, outline.at(root).label, true}))
            return field.name;
        if (found.empty() && wordsOfName(field.name).endsWith(u" id"))
            found = field.name;
    }
    return found;
}

std::vector<serdes::JsonValue> likelySymbols(const OutlineType& type) {
    auto symbols = type.symbols;
    std::erase_if(symbols, [](const serdes::JsonValue& symbol) {
        return symbol.text.ends_with("UNSPECIFIED") || symbol.text.ends_with("UNKNOWN");
    });
    return symbols.empty() ? type.symbols : symbols;
}

std::string guessPlaceholders(const FieldName& field, const OutlineType& type) {
    switch (type.kind) {
    case OutlineType::Kind::Bool:
        return "{{boolean}}";
    case OutlineType::Kind::Integer:
    case OutlineType::Kind::Number:
        return guessNumber(field, type).toStdString();
    case OutlineType::Kind::Bytes:
        return "{{bytes " + std::to_string(std::max(type.lengthMin, std::min<qint64>(type.lengthMax.value_or(8), 8))) +
               "}}";
    case OutlineType::Kind::Uuid:
        return "{{uuid}}";
    case OutlineType::Kind::Date:
    case OutlineType::Kind::Time:
    case OutlineType::Kind::Timestamp:
        return guessMoment(wordsOfName(field.name)).toStdString();
    case OutlineType::Kind::Duration:
        return type.format == "seconds" ? "{{integer 1..3600}}s" : "PT{{integer 1..3600}}S";
    case OutlineType::Kind::Any: {
        const QString words = wordsOfName(field.name);
        const bool isNumber =
            !endsInOneOf(words, u"id") && std::ranges::any_of(kNumberGuesses, [&words](const NumberGuess& each) {
                return endsInOneOf(words, each.endings);
            });
        return (isNumber ? guessNumber(field, {.kind = OutlineType::Kind::Integer}) : guessText(field, type))
            .toStdString();
    }
    default:
        return guessText(field, type).toStdString();
    }
}

} // namespace models::compose
