#include "models/mirrors/mirror_config.h"

#include "models/base/names.h"
#include "models/client/route_settings.h"
#include "models/mirrors/mirror_topics.h"
#include "models/mirrors/text.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

namespace models::mirrors {

using namespace Qt::StringLiterals;

namespace {

struct Setting {
    QString name;
    QString value;
    QString comment = {}; ///< In English, as the file's other words are.
};
using Settings = QList<Setting>;

constexpr QLatin1String kMirrorPackage("org.apache.kafka.connect.mirror.");

/// Java reads a properties file as ISO 8859-1, so everything beyond ASCII is escaped.
QString propertyValue(const QString& value) {
    QString text;
    for (const QChar c : value) {
        if (c == u'\\' || (c == u' ' && text.isEmpty()))
            text += QString(u'\\') + c;
        else if (c.unicode() < 0x20 || c.unicode() > 0x7E)
            text += u"\\u"_s + QString::number(c.unicode(), 16).rightJustified(4, u'0');
        else
            text += c;
    }
    return text;
}

/// MirrorMaker trims the parts of a list and takes each as a regular expression.
QString patternList(const QStringList& names) {
    QStringList patterns;
    for (const auto& name : names) {
        QString& pattern = patterns.emplaceBack();
        for (const QChar c : name) {
            if (c == u'*')
                pattern += u".*"_s;
            else if (c.unicode() <= u' ')
                pattern += u"\\x"_s + QString::number(c.unicode(), 16).rightJustified(2, u'0');
            else if (uR"(\.[]{}()+?^$|)"_s.contains(c))
                pattern += QString(u'\\') + c;
            else
                pattern += c;
        }
    }
    return patterns.isEmpty() ? u".*"_s : patterns.join(u',');
}

/// How Java's clients reach one of the clusters.
class JavaClient {
public:
    JavaClient(const MirrorEnd& end, QString variablePrefix, QStringList& notes)
        : m_end(end)
        , m_variablePrefix(std::move(variablePrefix))
        , m_notes(notes) {
        const QString protocol = setting(u"security.protocol"_s, u"PLAINTEXT"_s).toUpper();
        settings = {{u"bootstrap.servers"_s, end.config.servers().join(u',')}, {u"security.protocol"_s, protocol}};
        if (protocol.endsWith(u"SSL"))
            addTls();
        if (protocol.startsWith(u"SASL"))
            addLogin();
        if (!setting(client::kRouteSetting).isEmpty())
            m_notes.append(Text::tr("Samsa reaches %1 through a proxy or ssh. MirrorMaker needs a direct connection.")
                               .arg(end.alias));
    }

    Settings settings;
    bool usesVariables = false;

private:
    [[nodiscard]] QString setting(const QString& name, const QString& otherwise = {}) const {
        return m_end.config.properties.value(name, otherwise);
    }

    QString variable(const QString& suffix, const QString& meaning) {
        usesVariables = true;
        const QString name = m_variablePrefix + u'_' + suffix;
        m_notes.append(Text::tr("Set the environment variable %1 to %2.").arg(name, meaning.arg(m_end.alias)));
        return u"${env:%1}"_s.arg(name);
    }

    void addTls() {
        if (const QString pem = setting(u"ssl.ca.pem"_s); !pem.isEmpty()) {
            // A pasted bundle may contain a private key, too.
            static const QRegularExpression certificate(u"-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----"_s);
            QStringList certificates;
            for (const auto& match : certificate.globalMatch(pem))
                certificates.append(match.captured());
            settings += Settings{{u"ssl.truststore.type"_s, u"PEM"_s},
                                 {u"ssl.truststore.certificates"_s, certificates.join(u' ').simplified()}};
        } else if (const QString path = setting(u"ssl.ca.location"_s); !path.isEmpty() && path != u"probe") {
            settings += Settings{{u"ssl.truststore.type"_s, u"PEM"_s}, {u"ssl.truststore.location"_s, path}};
            m_notes.append(Text::tr("MirrorMaker must be able to read %1.").arg(path));
        }
        if (setting(u"ssl.endpoint.identification.algorithm"_s) == u"none" ||
            setting(u"enable.ssl.certificate.verification"_s) == u"false")
            m_notes.append(
                Text::tr("Samsa does not fully verify the certificates of %1, but MirrorMaker will.").arg(m_end.alias));
        if (const QString store = setting(u"ssl.keystore.location"_s); !store.isEmpty()) {
            settings += Settings{{u"ssl.keystore.type"_s, u"PKCS12"_s},
                                 {u"ssl.keystore.location"_s, store},
                                 {u"ssl.keystore.password"_s,
                                  variable(u"KEYSTORE_PASSWORD"_s, Text::tr("the key store's password for %1"))}};
        } else if (!setting(u"ssl.certificate.location"_s, setting(u"ssl.certificate.pem"_s)).isEmpty()) {
            settings += Settings{
                {u"ssl.keystore.type"_s, u"PEM"_s},
                {u"ssl.keystore.location"_s,
                 variable(u"KEYSTORE"_s, Text::tr("the path of one PEM file with the client's unencrypted PKCS #8 key "
                                                  "and its certificate for %1"))}};
        }
    }

    void addLogin() {
        const QString mechanism = setting(u"sasl.mechanisms"_s, setting(u"sasl.mechanism"_s, u"GSSAPI"_s)).toUpper();
        settings.append({u"sasl.mechanism"_s, mechanism});
        if (mechanism == u"PLAIN" || mechanism.startsWith(u"SCRAM-")) {
            QString user = setting(u"sasl.username"_s);
            user.replace(u'\\', u"\\\\"_s).replace(u'"', u"\\\""_s);
            const QString password = variable(
                u"PASSWORD"_s, Text::tr("the password for %1, with a backslash before each quote and backslash in it"));
            settings.append({u"sasl.jaas.config"_s,
                             uR"(org.apache.kafka.common.security.%1 required username="%2" password="%3";)"_s.arg(
                                 mechanism == u"PLAIN" ? u"plain.PlainLoginModule"_s : u"scram.ScramLoginModule"_s,
                                 user, password)});
            return;
        }
        settings.append({u"sasl.jaas.config"_s, variable(u"JAAS_CONFIG"_s, Text::tr("the JAAS login for %1"))});
        if (mechanism == u"GSSAPI")
            settings.append({u"sasl.kerberos.service.name"_s, setting(u"sasl.kerberos.service.name"_s, u"kafka"_s)});
        else
            m_notes.append(Text::tr("%1 needs a token. Add the login callback handler and the settings that its Java "
                                    "clients use.")
                               .arg(m_end.alias));
    }

    const MirrorEnd& m_end;
    const QString m_variablePrefix;
    QStringList& m_notes;
};

/// Three replicas, or one more than must be in sync, as far as there are brokers for them.
QString replicasFor(const MirrorEnd& end) {
    const int wanted = std::max(3, end.minInSync + 1);
    return QString::number(end.brokers > 0 ? std::min(wanted, end.brokers) : wanted);
}

void noteReplicas(const MirrorEnd& end, bool isTarget, QStringList& notes) {
    if (end.brokers < 0)
        notes.append(Text::tr("%1 did not answer, so this assumes that it has at least 3 brokers.").arg(end.alias));
    else if (end.minInSync < 0)
        notes.append(Text::tr("min.insync.replicas of %1 could not be read. Check that it is at most %2.")
                         .arg(end.alias, replicasFor(end)));
    else if (end.minInSync >= end.brokers && end.brokers > 1)
        notes.append(Text::tr("%1 has %2 brokers and min.insync.replicas=%3, so MirrorMaker cannot write while one of "
                              "them is down.")
                         .arg(end.alias, QString::number(end.brokers), QString::number(end.minInSync)));
    else if (isTarget && end.minInSync == 1 && end.brokers > 2)
        notes.append(
            Text::tr("Copies do not inherit min.insync.replicas, and the default of %1 is 1. Raise it to 2, or "
                     "losing one broker can lose copied messages.")
                .arg(end.alias));
}

Settings withPrefix(const QString& prefix, Settings settings) {
    for (auto& setting : settings)
        setting.name.prepend(prefix);
    return settings;
}

Settings policySettings(const MirrorSpec& spec) {
    return {{u"replication.policy.class"_s,
             kMirrorPackage + (spec.keepsNames ? u"IdentityReplicationPolicy"_s : u"DefaultReplicationPolicy"_s)},
            {u"replication.policy.separator"_s, spec.separator}};
}

/// What the source and the checkpoint connector must agree on.
Settings sharedSettings(const MirrorSpec& spec) {
    // Without the heartbeats, the delay cannot be measured.
    return {
        {u"topics"_s, patternList(spec.topics.isEmpty() ? spec.topics : spec.topics + QStringList{u"heartbeats"_s})},
        {u"topics.exclude"_s, systemTopicPatterns().join(u','),
         u"A copy of these would overwrite the target's own state, or be of no use there."_s},
        {u"offset-syncs.topic.location"_s, u"target"_s, u"The target keeps them when the source is lost."_s},
        {u"tasks.max"_s, u"4"_s}};
}

QString refreshSeconds(const MirrorSpec& spec) {
    return QString::number(spec.intervalSeconds * 6);
}

Settings sourceSettings(const MirrorSpec& spec) {
    return {{u"replication.factor"_s, replicasFor(spec.target),
             u"Copies get this many replicas, and the target's min.insync.replicas."_s},
            {u"offset-syncs.topic.replication.factor"_s, replicasFor(spec.target)},
            {u"refresh.topics.interval.seconds"_s, refreshSeconds(spec)},
            {u"sync.topic.acls.enabled"_s, u"false"_s,
             u"Turning this on gives the source's readers access to the target."_s}};
}

Settings checkpointSettings(const MirrorSpec& spec) {
    return {
        {u"groups"_s, patternList(spec.groups)},
        {u"checkpoints.topic.replication.factor"_s, replicasFor(spec.target)},
        {u"emit.checkpoints.interval.seconds"_s, QString::number(spec.intervalSeconds)},
        {u"refresh.groups.interval.seconds"_s, refreshSeconds(spec)},
        {u"sync.group.offsets.enabled"_s, u"false"_s, u"A group gets its offsets on the target when it fails over."_s}};
}

Setting committedOnly(const QString& prefix) {
    return {prefix + u"isolation.level"_s, u"read_committed"_s,
            u"Otherwise aborted messages are copied as valid ones."_s};
}

Setting largeMessages(const QString& prefix) {
    return {prefix + u"max.request.size"_s, u"33554432"_s,
            u"Otherwise a message of more than 1 MB stops the copying."_s};
}

QString propertiesText(const MirrorSpec& spec, const JavaClient& source, const JavaClient& target) {
    const QString &from = spec.source.alias, &to = spec.target.alias;
    const auto clusterSettings = [](const MirrorEnd& end, Settings settings) {
        for (const auto& store : {u"config"_s, u"offset"_s, u"status"_s})
            settings.append({store + u".storage.replication.factor"_s, replicasFor(end)});
        return withPrefix(end.alias + u'.', settings);
    };
    Settings head = Settings{{u"clusters"_s, from + u',' + to}} + policySettings(spec);
    if (source.usesVariables || target.usesVariables)
        head += Settings{
            {u"config.providers"_s, u"env"_s},
            {u"config.providers.env.class"_s, u"org.apache.kafka.common.config.provider.EnvVarConfigProvider"_s}};
    const QList<Settings> blocks{
        head, clusterSettings(spec.source, source.settings + Settings{committedOnly(u"consumer."_s)}),
        clusterSettings(spec.target, target.settings + Settings{largeMessages(u"producer."_s)}),
        withPrefix(u"%1->%2."_s.arg(from, to),
                   Settings{{u"enabled"_s, u"true"_s}} + sharedSettings(spec) + sourceSettings(spec) +
                       checkpointSettings(spec) +
                       Settings{{u"heartbeats.topic.replication.factor"_s, replicasFor(spec.target)}}),
        withPrefix(u"%1->%2."_s.arg(to, from),
                   {{u"enabled"_s, u"false"_s, u"This direction only writes the heartbeats that measure the delay."_s},
                    {u"heartbeats.topic.replication.factor"_s, replicasFor(spec.source)}})};
    QString text = u"# MirrorMaker 2, from %1 to %2. Start it with connect-mirror-maker.sh FILE.\n"_s.arg(from, to);
    for (const auto& block : blocks) {
        text += u'\n';
        for (const auto& setting : block) {
            if (!setting.comment.isEmpty())
                text += u"# "_s + setting.comment + u'\n';
            text += setting.name + u'=' + propertyValue(setting.value) + u'\n';
        }
    }
    return text;
}

QString connectorsText(const MirrorSpec& spec, const JavaClient& source, const JavaClient& target) {
    const auto connector = [&spec](const QString& kind, const Settings& settings) {
        const QString converter = u"org.apache.kafka.connect.converters.ByteArrayConverter"_s;
        QJsonObject config{{u"connector.class"_s, kMirrorPackage + u"Mirror%1Connector"_s.arg(kind)},
                           {u"key.converter"_s, converter},
                           {u"value.converter"_s, converter},
                           {u"header.converter"_s, converter}};
        for (const auto& setting : policySettings(spec) + settings)
            config.insert(setting.name, setting.value);
        return QJsonObject{{u"name"_s, u"%1-to-%2-%3"_s.arg(spec.source.alias, spec.target.alias, kind.toLower())},
                           {u"config"_s, config}};
    };
    const Settings from = source.settings + Settings{{u"alias"_s, spec.source.alias}};
    const Settings to = target.settings + Settings{{u"alias"_s, spec.target.alias}};
    const Settings forward =
        withPrefix(u"source.cluster."_s, from) + withPrefix(u"target.cluster."_s, to) + sharedSettings(spec);
    // Heartbeats measure the delay only if they are written to the source and copied from there.
    const Settings backward = withPrefix(u"source.cluster."_s, to) + withPrefix(u"target.cluster."_s, from) +
                              withPrefix(u"producer.override."_s, source.settings) +
                              Settings{{u"heartbeats.topic.replication.factor"_s, replicasFor(spec.source)}};
    const QJsonArray all{connector(u"Heartbeat"_s, backward),
                         connector(u"Source"_s, forward + sourceSettings(spec) +
                                                    Settings{committedOnly(u"source.consumer."_s),
                                                             largeMessages(u"producer.override."_s)}),
                         connector(u"Checkpoint"_s, forward + checkpointSettings(spec))};
    return QString::fromUtf8(QJsonDocument(all).toJson());
}

Result<void> checkSpec(const MirrorSpec& spec) {
    if (!isSeparator(spec.separator))
        return fail(ErrorCode::Invalid, u"--separator"_s, Text::tr("use only dots, dashes and underscores"));
    static const QRegularExpression valid(QRegularExpression::anchoredPattern(u"[A-Za-z0-9][A-Za-z0-9_-]{0,63}"_s));
    for (const auto& [option, alias] :
         {std::pair(u"--source-alias"_s, spec.source.alias), std::pair(u"--target-alias"_s, spec.target.alias)})
        if (!valid.match(alias).hasMatch() || alias.contains(spec.separator))
            return fail(ErrorCode::Invalid, option,
                        Text::tr("an alias has up to 64 letters, digits, dashes and underscores, and does not contain "
                                 "the separator"));
    if (spec.source.alias == spec.target.alias)
        return fail(ErrorCode::Invalid, u"--target-alias"_s, Text::tr("the two clusters need different aliases"));
    if (spec.intervalSeconds < 1 || spec.intervalSeconds > 86'400)
        return fail(ErrorCode::Invalid, u"--interval"_s, Text::tr("choose between 1 and 86400 seconds"));
    if (spec.topics.contains(QString()) || spec.groups.contains(QString()))
        return fail(ErrorCode::Invalid, spec.topics.contains(QString()) ? u"--topic"_s : u"--group"_s,
                    Text::tr("a name cannot be empty"));
    // MirrorMaker hands groups to its tasks in a list that it splits at commas, and reports no error.
    if (spec.groups.join(QString()).contains(u','))
        return fail(ErrorCode::Invalid, u"--group"_s,
                    Text::tr("MirrorMaker writes no checkpoints for a group with a comma in its name; for several "
                             "groups, repeat the option"));
    if (spec.topics.join(QString()).contains(u','))
        return fail(ErrorCode::Invalid, u"--topic"_s,
                    Text::tr("a topic's name has no commas; for several topics, repeat the option"));
    return {};
}

} // namespace

QString aliasFor(const QString& clusterName, const QString& separator) {
    static const QRegularExpression other(u"[^A-Za-z0-9]+"_s);
    const QString joiner = separator.contains(u'-') ? QString() : u"-"_s;
    return clusterName.split(other, Qt::SkipEmptyParts).join(joiner).left(64);
}

Result<MirrorConfig> writeMirrorConfig(const MirrorSpec& spec) {
    TRY(checkSpec(spec));
    MirrorConfig config;
    const JavaClient source(spec.source, u"MIRROR_SOURCE"_s, config.notes);
    const JavaClient target(spec.target, u"MIRROR_TARGET"_s, config.notes);
    for (const auto& topic : spec.topics)
        if (isInternalTopic(topic))
            config.notes.append(Text::tr("%1 is not copied, because its name is that of an internal topic. To copy it, "
                                         "change topics.exclude.")
                                    .arg(topic));
    noteReplicas(spec.source, false, config.notes);
    noteReplicas(spec.target, true, config.notes);
    if (spec.keepsNames)
        config.notes.append(Text::tr("Copies keep their names, so do not write to them on %1, and never mirror them "
                                     "back: MirrorMaker could not detect the loop.")
                                .arg(spec.target.alias));
    if (spec.form == MirrorSpec::Form::Properties) {
        config.text = propertiesText(spec, source, target);
        return config;
    }
    config.text = connectorsText(spec, source, target);
    config.notes.append(Text::tr("Create these connectors on a Connect cluster that uses %1 and lets connectors "
                                 "override their producer's settings.")
                            .arg(spec.target.alias));
    if (source.usesVariables || target.usesVariables)
        config.notes.append(Text::tr("Its workers need the config provider env, which is EnvVarConfigProvider."));
    return config;
}

} // namespace models::mirrors
