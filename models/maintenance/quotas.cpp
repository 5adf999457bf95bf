#include "models/maintenance/quotas.h"

#include "models/base/language.h"
#include "models/maintenance/cells.h"
#include "models/maintenance/text.h"
#include "models/topics/setting_guide.h"
#include "models/topics/typed_number.h"

#include <cmath>

namespace models::maintenance {

using namespace Qt::StringLiterals;

namespace {

const QString kConnectionRate = u"connection_creation_rate"_s;
const QString kAnySize = u"quota.bytes"_s; ///< the setting guide knows a size by this ending

QLocale localeOfLimits() {
    return language::InEnglish::isActive() ? QLocale(QLocale::English) : QLocale();
}

bool isByteRate(const QString& key) {
    return key.endsWith(u"_byte_rate");
}

QString withoutRateUnit(QString typed) {
    static const QRegularExpression unit(uR"((/\s*s(ec(ond)?)?|%)\s*$)"_s, QRegularExpression::CaseInsensitiveOption);
    return typed.remove(unit).trimmed();
}

} // namespace

QList<QuotaKind> quotaKinds() {
    return {{u"producer_byte_rate"_s, Text::tr("Produce"), u"10 MB/s"_s},
            {u"consumer_byte_rate"_s, Text::tr("Fetch"), u"20 MB/s"_s},
            {u"request_percentage"_s, Text::tr("Request time"), u"50 %"_s},
            {u"controller_mutation_rate"_s, Text::tr("Partition changes"), u"5/s"_s},
            {kConnectionRate, Text::tr("Connections"), u"100/s"_s, true}};
}

QString entityText(const client::QuotaEntity& entity) {
    QStringList parts;
    for (const auto& [type, name] : entity.asKeyValueRange()) {
        const QString kind = type == kQuotaUser      ? Text::tr("user")
                             : type == kQuotaClient  ? Text::tr("client")
                             : type == kQuotaAddress ? Text::tr("address")
                                                     : type;
        parts.prepend(name ? kind + u' ' + *name : Text::tr("each %1").arg(kind));
    }
    return parts.join(u", ");
}

QString entityKey(const client::QuotaEntity& entity) {
    QStringList parts;
    for (const auto& [type, name] : entity.asKeyValueRange())
        parts.prepend(name ? type + u'=' + QString::fromLatin1(QUrl::toPercentEncoding(*name)) : type);
    return parts.join(u'&');
}

QJsonObject entityJson(const client::QuotaEntity& entity) {
    QJsonObject json;
    for (const auto& [type, name] : entity.asKeyValueRange())
        json.insert(type, name ? QJsonValue(*name) : QJsonValue());
    return json;
}

QString quotaUser(const QString& typed) {
    const QString name = typed.trimmed();
    return name.startsWith(u"User:") && name.size() > 5 ? name.mid(5) : name;
}

QString byteRateText(qint64 bytesPerSecond) {
    static constexpr std::pair<qint64, const char*> kUnits[] = {
        {1 << 30, "GiB"}, {1'000'000'000, "GB"}, {1 << 20, "MiB"}, {1'000'000, "MB"},
        {1024, "KiB"},    {1000, "kB"},          {1, "B"}};
    const auto* unit = std::ranges::find_if(kUnits, [&](const auto& each) { return bytesPerSecond % each.first == 0; });
    return u"%1 %2/s"_s.arg(format::count(bytesPerSecond / unit->first), QLatin1String(unit->second));
}

QString limitText(const QString& key, double value) {
    if (isByteRate(key) && value < 1e18)
        return byteRateText(static_cast<qint64>(value));
    return QLocale().toString(value, 'f', QLocale::FloatingPointShortest) +
           (key == u"request_percentage" ? u" %"_s : u"/s"_s);
}

Result<qint64> parseByteRate(const QString& typed) {
    bool isPlain = false;
    qint64 bytes = typed.toLongLong(&isPlain);
    if (!isPlain)
        bytes =
            topics::settingValue(kAnySize, withoutRateUnit(typed), localeOfLimits()).value_or(QString()).toLongLong();
    if (bytes <= 0 || typed.contains(u'%'))
        return fail(ErrorCode::Invalid, {}, Text::tr("Enter a rate above zero, such as 10 MB/s."));
    return bytes;
}

Result<double> parseLimit(const QString& key, const QString& typed) {
    if (isByteRate(key))
        return static_cast<double>(TRY(parseByteRate(typed)));
    const auto number = topics::typedNumber(withoutRateUnit(typed), localeOfLimits());
    if (!number || number->digits <= 0)
        return fail(ErrorCode::Invalid, {}, Text::tr("Enter a number above zero."));
    if (key == kConnectionRate && !number->times(1))
        return fail(ErrorCode::Invalid, {}, Text::tr("Enter a whole number."));
    return static_cast<double>(number->digits) / std::pow(10, number->decimals);
}

QList<client::Quota> matchingQuotas(const QList<client::Quota>& all, const QuotaSubject& subject, const QString& key) {
    using Name = std::optional<QString>;
    QList<client::QuotaEntity> order;
    if (key == kConnectionRate) {
        for (const auto& address : {Name(subject.address), Name()})
            order.append(client::QuotaEntity{{kQuotaAddress, address}});
    } else {
        const auto clients = {Name(subject.client), Name()};
        for (const auto& user : {Name(subject.user.isEmpty() ? u"ANONYMOUS"_s : subject.user), Name()}) {
            for (const auto& id : clients)
                order.append(client::QuotaEntity{{kQuotaUser, user}, {kQuotaClient, id}});
            order.append(client::QuotaEntity{{kQuotaUser, user}});
        }
        for (const auto& id : clients)
            order.append(client::QuotaEntity{{kQuotaClient, id}});
    }
    QList<client::Quota> matching;
    for (const auto& entity : order)
        for (const auto& quota : all)
            if (quota.entity == entity && quota.limits.contains(key))
                matching.append(quota);
    return matching;
}

PlainTable quotaTable(const QList<client::Quota>& all) {
    const auto kinds = quotaKinds();
    PlainTable table{{{u"entity"_s, Text::tr("Applies to")}}};
    for (const auto& kind : kinds)
        table.columns.append({kind.key, kind.title, true, kind.key});
    for (const auto& quota : all) {
        PlainRow row{entityKey(quota.entity), {withJson({entityText(quota.entity)}, entityJson(quota.entity))}};
        for (const auto& kind : kinds) {
            const double value = quota.limits.value(kind.key, -1);
            row.cells.append({value < 0 ? QString() : limitText(kind.key, value), value});
        }
        table.rows.append(row);
    }
    std::ranges::sort(table.rows, {}, &PlainRow::key);
    return table;
}

PlainTable effectiveQuotaTable(const QList<client::Quota>& all, const QuotaSubject& subject) {
    PlainTable table{
        {{u"kind"_s, Text::tr("Quota")}, {u"limit"_s, Text::tr("Limit"), true}, {u"why"_s, Text::tr("Why")}}};
    for (const auto& kind : quotaKinds()) {
        const auto matching = matchingQuotas(all, subject, kind.key);
        if (matching.isEmpty()) {
            table.rows.append(
                {kind.key,
                 {withJson({kind.title}, kind.key), withJson(stateCell(Text::tr("none"), CellState::Quiet), {}),
                  stateCell(Text::tr("no quota matches"), CellState::Quiet)}});
            continue;
        }
        QString why = Text::tr("set for %1").arg(entityText(matching[0].entity));
        if (matching.size() > 1)
            why = Text::tr("%1; overrides %2 for %3")
                      .arg(why, limitText(kind.key, matching[1].limits[kind.key]), entityText(matching[1].entity));
        const double limit = matching[0].limits[kind.key];
        table.rows.append(
            {kind.key, {withJson({kind.title}, kind.key), withJson({limitText(kind.key, limit)}, limit), {why}}});
    }
    return table;
}

} // namespace models::maintenance
