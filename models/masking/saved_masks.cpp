#include "models/masking/saved_masks.h"

#include "models/masking/fork_rules.h"
#include "models/masking/handed_out.h"
#include "models/masking/text.h"
#include "models/store/database.h"

#include <QRandomGenerator>
#include <array>

namespace models::masking {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kSecretBytes = 32;

/// The oldest secret of these clusters. If they have none, the first one gets one.
Result<QByteArray> secretOf(store::Database& database, const QStringList& clusterKeys) {
    const auto read = [clusterKeys](store::Connection& connection) -> Result<QByteArray> {
        for (const bool isRetry : {false, true}) {
            if (isRetry) {
                std::array<quint32, kSecretBytes / 4> random{};
                QRandomGenerator::system()->fillRange(random.data(), std::ssize(random));
                const QByteArray secret(reinterpret_cast<const char*>(random.data()), kSecretBytes);
                // Another process may be quicker, and then its secret counts.
                TRY(connection.execute("INSERT OR IGNORE INTO mask_key VALUES (?,?)",
                                       {clusterKeys.first(), QString::fromLatin1(secret.toHex())}));
            }
            const auto rows = TRY(connection.query("SELECT cluster_key, secret FROM mask_key ORDER BY rowid"));
            for (const auto& row : rows)
                if (clusterKeys.contains(row[0].toString()))
                    return QByteArray::fromHex(row[1].toString().toLatin1());
        }
        return QByteArray();
    };
    QByteArray secret = TRY(database.run<QByteArray>(read).result());
    if (secret.size() != kSecretBytes)
        return fail(ErrorCode::Corrupt, {}, Text::tr("the key of the pseudonyms is damaged"));
    return secret;
}

Result<QList<SavedRule>> readRules(store::Database& database) {
    const auto read = [](store::Connection& connection) {
        return connection.query("SELECT cluster_key, topic, field, method FROM mask_rule ORDER BY rowid");
    };
    const auto rows = TRY(database.run<QList<store::Row>>(read).result());
    QList<SavedRule> rules;
    for (const auto& row : rows)
        rules.append(
            {row[0].toString(), TRY(parseRule(row[1].toString(), row[2].toString() + u'=' + row[3].toString()))});
    return rules;
}

} // namespace

Result<QList<SavedRule>> savedRules(store::Database& database) {
    TRY(passRulesToForks(database, [&database] { return readRules(database); }));
    return readRules(database);
}

Result<void> saveRules(store::Database& database, const QString& clusterKey, const QList<Rule>& added,
                       const QList<Rule>& removed) {
    const auto write = [&](store::Connection& connection) -> Result<void> {
        for (const auto& rule : removed + added)
            TRY(connection.execute("DELETE FROM mask_rule WHERE cluster_key=? AND topic=? AND field=?",
                                   {clusterKey, rule.topic, rule.field}));
        for (const auto& rule : added)
            TRY(connection.execute("INSERT OR REPLACE INTO mask_rule VALUES (?,?,?,?)",
                                   {clusterKey, rule.topic, rule.field, toId(rule.method)}));
        return {};
    };
    const auto transaction = [&write](store::Connection& connection) -> Result<bool> {
        TRY(connection.transaction(write));
        return true;
    };
    TRY(database.run<bool>(transaction).result());
    return {};
}

Masks loadMasks(store::Database& database, const QString& clusterKey, const SameCluster& sameCluster, bool needsKey) {
    const auto saved = savedRules(database);
    if (!saved)
        return {.problem = saved.error().why};
    QStringList others;
    for (const auto& each : *saved)
        if (each.clusterKey != clusterKey && !others.contains(each.clusterKey))
            others.append(each.clusterKey);
    const auto same = others.isEmpty() || !sameCluster ? QStringList() : sameCluster(others);

    Masks masks{.problem = same ? QString() : same.error().why, .hidesConnectSecrets = true};
    QStringList owners;
    for (const auto& each : *saved) {
        if (each.clusterKey != clusterKey && !(same && same->contains(each.clusterKey)))
            continue;
        masks.rules.append(each.rule);
        owners.append(each.clusterKey);
    }
    if (owners.isEmpty() && !needsKey)
        return masks;
    if (!owners.isEmpty())
        masks.substitutesFile = HandedOut::fileBeside(database.path());
    const auto secret = secretOf(database, owners.isEmpty() ? QStringList{clusterKey} : owners);
    if (secret)
        masks.key = *secret;
    else
        masks.problem = secret.error().why;
    return masks;
}

Masks loadMasks(store::Database& database, const QString& clusterKey) {
    return loadMasks(database, clusterKey, {}, true);
}

Result<Masks> masksForReading(const operations::Context& context, const QString& topic, bool showOriginals) {
    const auto* source = TRY(context.backend<MaskSource>());
    if (showOriginals && !source->recordReveal)
        return fail(ErrorCode::Refused, u"--"_s + kShowOriginals, Text::tr("originals cannot be shown here"));
    auto masks = source->load(true);
    if (!showOriginals || !masks.mayApplyTo(topic))
        return masks;
    if (const auto recorded = source->recordReveal(topic, Text::tr("the matches of a search")); !recorded)
        return fail(ErrorCode::Storage, u"--"_s + kShowOriginals,
                    Text::tr("the history cannot be written: %1").arg(recorded.error().why));
    return Masks();
}

} // namespace models::masking
