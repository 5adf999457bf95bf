#include "models/masking/saved_masks.h"

#include "models/masking/fork_rules.h"
#include "models/masking/handed_out.h"
#include "models/masking/reached_masks.h"
#include "models/masking/repeated_keys.h"
#include "models/masking/text.h"
#include "models/masking/topic_sample.h"
#include "models/store/database.h"

#include <QRandomGenerator>
#include <array>

namespace models::masking {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kSecretBytes = 32;

/// The oldest secret of these owners. If they have none, the first one gets one.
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

Result<Masks> masksOfOwners(store::Database& database, const RuleOwners& owners, const MaskRequest& request) {
    Masks masks{.hidesConnectSecrets = true};
    QStringList withRules;
    for (const auto& [owner, rule] : TRY(readRules(database))) {
        if (owner != owners.own && !isOwnerOfId(owners.own))
            masks.problem = request.doubt;
        if (!owners.contains(owner))
            continue;
        masks.rules.append(rule);
        withRules.append(owner);
    }
    if (!withRules.isEmpty())
        masks.substitutesFile = HandedOut::fileBeside(database.path());
    if (!withRules.isEmpty() || request.needsKey)
        masks.key = TRY(secretOf(database, withRules.isEmpty() ? QStringList{owners.own} : withRules));
    return masks;
}

/// A failure to read or to save only means that the topic is sampled again.
std::shared_ptr<RepeatedKeys> repeatedKeysOf(const std::shared_ptr<store::Database>& database, const QString& owner,
                                             const std::function<client::ClientConfig()>& config) {
    const auto load = [database, owner](const QString& topic) {
        const auto read = [&](store::Connection& connection) {
            return connection.query("SELECT field FROM mask_repeat WHERE cluster_key=? AND topic=? ORDER BY rowid",
                                    {owner, topic});
        };
        QStringList fields;
        for (const auto& row : database->run<QList<store::Row>>(read).result().value_or(QList<store::Row>()))
            fields.append(row[0].toString());
        return fields;
    };
    const auto save = [database, owner](const QString& topic, const QStringList& fields) {
        (void)saveKeyRepeats(*database, owner, topic, fields);
    };
    const auto sample = [config](const QString& topic) {
        return sampleTopic(config(), topic, kKeySampleSize).value_or(QList<client::Record>());
    };
    return std::make_shared<RepeatedKeys>(RepeatedKeys::Sources{load, save, sample});
}

} // namespace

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

Result<RuleOwners> ownersOf(store::Database& database, const Reached& reached) {
    TRY(passRulesToForks(database));
    return findOwners(database, reached);
}

Result<QList<Rule>> rulesOf(store::Database& database, const RuleOwners& owners) {
    QList<Rule> rules;
    for (const auto& [owner, rule] : TRY(readRules(database)))
        if (owners.contains(owner))
            rules.append(rule);
    return rules;
}

Result<QList<Rule>> rulesOf(store::Database& database, const QString& clusterKey) {
    return rulesOf(database, TRY(ownersOf(database, {clusterKey})));
}

Result<void> saveRules(store::Database& database, const QString& owner, const QList<Rule>& added,
                       const QList<Rule>& removed) {
    const auto write = [&](store::Connection& connection) -> Result<void> {
        for (const auto& rule : removed + added)
            TRY(connection.execute("DELETE FROM mask_rule WHERE cluster_key=? AND topic=? AND field=?",
                                   {owner, rule.topic, rule.field}));
        for (const auto& rule : added)
            TRY(connection.execute("INSERT INTO mask_rule VALUES (?,?,?,?)",
                                   {owner, rule.topic, rule.field, toId(rule.method)}));
        // If the keys also repeat a field that stays masked, the next reader finds that out again.
        for (const auto& rule : removed)
            TRY(connection.execute("DELETE FROM mask_repeat WHERE cluster_key=? AND topic GLOB ?",
                                   {owner, rule.topic}));
        return {};
    };
    const auto transaction = [&write](store::Connection& connection) -> Result<bool> {
        TRY(connection.transaction(write));
        return true;
    };
    TRY(database.run<bool>(transaction).result());
    return {};
}

Result<void> saveKeyRepeats(store::Database& database, const QString& owner, const QString& topic,
                            const QStringList& fields) {
    const auto write = [&](store::Connection& connection) -> Result<bool> {
        for (const auto& field : fields)
            TRY(connection.execute("INSERT OR IGNORE INTO mask_repeat VALUES (?,?,?)", {owner, topic, field}));
        return true;
    };
    TRY(database.run<bool>(write).result());
    return {};
}

Masks loadMasks(const std::shared_ptr<store::Database>& database, const MaskRequest& request) {
    const auto load = [&]() -> Result<Masks> {
        const auto owners = TRY(ownersOf(*database, request.reached));
        auto masks = TRY(masksOfOwners(*database, owners, request));
        if (request.config && !masks.rules.isEmpty())
            masks.repeatedKeys = repeatedKeysOf(database, owners.own, request.config);
        return masks;
    };
    const auto masks = load();
    return masks ? *masks : Masks{.problem = masks.error().why};
}

Masks loadMasks(store::Database& database, const QString& clusterKey) {
    const MaskRequest request{.reached = {clusterKey}, .needsKey = true};
    const auto owners = ownersOf(database, request.reached);
    const auto masks = owners ? masksOfOwners(database, *owners, request) : std::unexpected(owners.error());
    return masks ? *masks : Masks{.problem = masks.error().why};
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
