#include "models/state/terraform_writer.h"

#include "models/access/names.h"
#include "models/connect/secret_masking.h"

#include <QCryptographicHash>
#include <QLocale>
#include <QRegularExpression>
#include <QTextBoundaryFinder>
#include <algorithm>

namespace models::state::terraform {
namespace {

using namespace Qt::StringLiterals;

/// `terraform fmt` counts grapheme clusters.
qsizetype columnsOf(const QString& text) {
    if (std::ranges::all_of(text, [](QChar c) { return c.unicode() < 0x80; }))
        return text.size();
    QTextBoundaryFinder finder(QTextBoundaryFinder::Grapheme, text);
    qsizetype count = 0;
    while (finder.toNextBoundary() >= 0)
        ++count;
    return count;
}

QStringList alignedAssignments(const QList<std::pair<QString, QString>>& assignments) {
    qsizetype width = 0;
    for (const auto& [name, value] : assignments)
        width = std::max(width, columnsOf(name));
    QStringList lines;
    for (const auto& [name, value] : assignments)
        lines.append(name + QString(width - columnsOf(name), u' ') + u" = "_s + value);
    return lines;
}

QStringList inBraces(const QString& head, const QStringList& content) {
    if (content.isEmpty())
        return {head + u" {}"_s};
    QStringList lines{head + u" {"_s};
    for (const auto& line : content)
        lines.append(line.isEmpty() ? line : u"  "_s + line);
    return lines << u"}"_s;
}

} // namespace

QString quoted(const QString& text) {
    QString literal = u"\""_s;
    for (qsizetype i = 0; i < text.size(); ++i) {
        const QChar c = text[i];
        const auto category = c.category();
        if (c == u'"' || c == u'\\')
            literal += u"\\"_s + c;
        else if (c == u'\n')
            literal += u"\\n";
        else if ((c == u'$' || c == u'%') && i + 1 < text.size() && text[i + 1] == u'{')
            literal += QString(2, c);
        else if (category == QChar::Other_Control || category == QChar::Other_Format ||
                 category == QChar::Separator_Line || category == QChar::Separator_Paragraph)
            literal += u"\\u%1"_s.arg(uint(c.unicode()), 4, 16, QLatin1Char('0'));
        else
            literal += c;
    }
    return literal + u'"';
}

QString pathOf(const QStringList& variables, const QString& rest) {
    QStringList parts;
    for (const auto& variable : variables)
        parts.append(u"${"_s + variable + u'}');
    return u'"' + parts.join(u'/') + (rest.isEmpty() ? u"\""_s : u'/' + quoted(rest).sliced(1));
}

QString number(double value) {
    return QString::number(value, 'f', QLocale::FloatingPointShortest);
}

Block& Block::set(const QString& name, const QString& expression) {
    m_attributes.append({name, expression});
    return *this;
}

Block& Block::setMap(const QString& name, const QMap<QString, QString>& expressions) {
    QList<std::pair<QString, QString>> entries;
    for (const auto& [key, expression] : expressions.asKeyValueRange())
        entries.append({quoted(key), expression});
    m_paragraphs.append(inBraces(name + u" ="_s, alignedAssignments(entries)));
    return *this;
}

Block& Block::add(const Block& nested) {
    m_paragraphs.append(nested.lines());
    return *this;
}

QStringList Block::lines() const {
    QStringList content = alignedAssignments(m_attributes);
    for (const auto& paragraph : m_paragraphs) {
        if (!content.isEmpty())
            content.append(QString());
        content += paragraph;
    }
    return inBraces(m_head, content);
}

void Writer::setProvider(const QString& source, const Block& provider) {
    m_source = source;
    m_provider = provider;
}

QString Writer::uniqueLabel(const QString& kind, const QString& name) {
    static const QRegularExpression others(u"[^A-Za-z0-9_-]+"_s);
    QString plain = QString(name).replace(others, u"_"_s);
    if (plain.isEmpty() || plain.front().isDigit() || plain.front() == u'-')
        plain.prepend(u'_');
    QString label = plain;
    for (QByteArray source = name.toUtf8(); m_labels.contains(kind + u'.' + label); source += '_')
        label = plain + u'_' +
                QString::fromLatin1(QCryptographicHash::hash(source, QCryptographicHash::Sha256).toHex().left(8));
    m_labels.insert(kind + u'.' + label);
    return label;
}

QString Writer::variable(const QString& name, const QString& value) {
    const QString label = uniqueLabel(u"var"_s, name);
    m_variables.append(Block(u"variable "_s + quoted(label)).set(u"type"_s, u"string"_s));
    if (!value.isEmpty())
        m_variables.last().setText(u"default"_s, value);
    else
        notes.add(tr("Terraform asks for these variables, whose values Samsa does not know or does not export:"),
                  label);
    return u"var."_s + label;
}

QString Writer::secretVariable(const QString& name) {
    QString expression = variable(name);
    m_variables.last().set(u"sensitive"_s, u"true"_s);
    return expression;
}

QString Writer::addResource(const QString& name, Block body, const QString& importId, Protection protection) {
    const QString type = body.head();
    const QString label = uniqueLabel(type, name);
    if (protection == Protection::PreventDestroy)
        body.add(Block(u"lifecycle"_s).set(u"prevent_destroy"_s, u"true"_s));
    body.rename(u"resource %1 %2"_s.arg(quoted(type), quoted(label)));
    m_resources.append(body);
    QString address = type + u'.' + label;
    if (!importId.isEmpty())
        m_resources.append(Block(u"import"_s).set(u"to"_s, address).set(u"id"_s, importId));
    return address;
}

QString Writer::opaqueId(const QStringList& variables, const QString& id, const QString& name) {
    if (target.isSource && !id.isEmpty())
        return pathOf(variables, id);
    notes.add(tr("These have no import block, because only the provider's API knows their IDs. If they exist there, "
                 "import them before you apply, or Terraform tries to create them again:"),
              name);
    return {};
}

QMap<QString, Topic> Writer::topics() {
    auto all = state.topics.value_or(QMap<QString, Topic>());
    for (const auto& name : all.keys())
        if (!all[name].config) {
            notes.add(tr("These topics are left out, because their settings could not be read:"), name);
            all.remove(name);
        }
    return all;
}

QList<std::pair<providers::SimpleAcl, QString>> Writer::simpleAcls() const {
    QList<std::pair<providers::SimpleAcl, QString>> acls;
    if (state.acls && target.ids)
        for (const auto& each : target.ids->simpleAcls)
            if (Scope{{}, state.prefixes}.includes(each.first.topic))
                acls.append(each);
    std::ranges::sort(acls, {}, [](const std::pair<providers::SimpleAcl, QString>& each) {
        return std::tie(each.first.user, each.first.topic, each.first.permission);
    });
    return acls;
}

QMap<client::AclRule, QString> Writer::nativeAcls() const {
    QMap<client::AclRule, QString> acls;
    if (state.acls && target.ids) { // The state also has what the simple ACLs grant.
        for (const auto& [rule, id] : target.ids->nativeAcls)
            if (Scope{{}, state.prefixes}.includes(rule))
                acls.insert(rule, id);
    } else if (state.acls) {
        for (const auto& rule : *state.acls)
            acls.insert(rule, {});
    }
    return acls;
}

QMap<QString, QString> Writer::users() {
    if (!state.acls)
        return {};
    QMap<QString, QString> all = target.ids ? target.ids->users : QMap<QString, QString>();
    if (!target.ids && !target.scramUsers)
        notes.add(tr("The users are left out, because they could not be read: %1").arg(target.scramUsers.error().why));
    if (!target.ids)
        for (const auto& user : target.scramUsers.value_or(QList<client::ScramUser>()))
            all.insert(user.name, {});
    for (const auto& name : all.keys())
        if (!Scope{{}, state.prefixes}.includes(name))
            all.remove(name);
    return all;
}

QMap<QString, QString> Writer::connectorSettings(const QString& name, const Connector& connector) {
    QMap<QString, QString> expressions{{u"name"_s, quoted(name)}};
    for (const auto& [setting, value] : connector.config.asKeyValueRange())
        expressions.insert(setting, connect::hasMask(value) ? secretVariable(name + u'_' + setting) : quoted(value));
    return expressions;
}

const registry::SchemaDraft* Writer::latestSchema(const QString& name, const Subject& subject) {
    if (subject.versions.isEmpty()) {
        notes.add(tr("These subjects are left out, because they have no schema:"), name);
        return nullptr;
    }
    if (subject.versions.size() > 1)
        notes.add(
            tr("A resource holds only the latest schema, so the earlier versions of these subjects are left out:"),
            name);
    if (!subject.versions.last().contract.isEmpty())
        notes.add(tr("The metadata and rules of these subjects are left out:"), name);
    return &subject.versions.last();
}

void Writer::leaveOutAcl(const client::AclRule& rule) {
    notes.add(isAllowed(rule) ? tr("The provider cannot express these ACLs, so they are left out:")
                              : tr("The provider cannot express these denials. Without them, the other ACLs may allow "
                                   "more than they do now:"),
              access::sentenceOf(rule));
}

void Writer::leaveOutQuota(const client::Quota& quota, const QString& limit) {
    for (const auto& each : limit.isEmpty() ? quota.limits.keys() : QStringList{limit})
        notes.add(tr("The provider cannot express these quotas, so they are left out:"),
                  tr("%1 of %2").arg(each, quotaEntityName(quota.entity)));
}

void Writer::leaveOutSetting(const QString& topic, const QString& setting, const QString& value) {
    notes.add(tr("The provider cannot express these topic settings, so they are left out:"),
              tr("%1 of %2").arg(setting + u'=' + value, topic));
}

void Writer::leaveOutSchemas() {
    if (!state.schemas)
        return;
    for (const auto& name : state.schemas->subjects.value_or(QMap<QString, Subject>()).keys())
        notes.add(tr("The provider has no resource for schemas, so these subjects are left out:"), name);
    if (!state.schemas->compatibility.isEmpty())
        notes.add(tr("The schema registry's compatibility level, %1, is left out.").arg(state.schemas->compatibility));
}

void Writer::leaveOutConnectors() {
    for (const auto& connectors : state.connectors.value_or(QMap<QString, Connectors>()))
        for (const auto& name : connectors.keys())
            notes.add(tr("The provider has no resource for connectors, so these are left out:"), name);
}

Exported Writer::finish() {
    notes.leaveOutBrokerSettings(state);
    Block provider = m_provider;
    provider.rename(u"provider "_s + quoted(m_provider.head()));
    const Block required = Block(m_provider.head() + u" ="_s).setText(u"source"_s, m_source);
    const Block settings = Block(u"terraform"_s)
                               .setText(u"required_version"_s, u">= "_s + m_version)
                               .add(Block(u"required_providers"_s).add(required));
    QStringList paragraphs;
    for (const auto& block : QList<Block>{settings} + m_variables + QList<Block>{provider} + m_resources)
        paragraphs.append(block.lines().join(u'\n') + u'\n');
    return notes.finish(tr("Terraform resources for the provider %1, exported by Samsa. On a cluster that does not "
                           "have them yet, remove the import blocks.")
                            .arg(m_source),
                        state, paragraphs.join(u'\n'));
}

QString aclLabel(const client::AclRule& rule) {
    QStringList words{rule.principal.section(u':', 1), access::nameOf(rule.operation).toLower(),
                      access::nameOf(rule.resource).toLower()};
    if (!isAllowed(rule))
        words.insert(1, u"deny"_s);
    if (rule.resource != client::AclResource::Cluster)
        words.append(rule.name);
    if (isPrefixed(rule))
        words.append(u"prefix"_s);
    if (rule.host != access::kWildcard)
        words.append(rule.host);
    return words.join(u'_').replace(u'*', u"all"_s);
}

bool isCommonAcl(const client::AclRule& rule) {
    return rule.resource >= client::AclResource::Topic && rule.resource <= client::AclResource::TransactionalId &&
           rule.operation >= client::AclOperation::All && rule.operation <= client::AclOperation::IdempotentWrite;
}

bool isPrefixed(const client::AclRule& rule) {
    return rule.pattern == client::AclPattern::Prefixed;
}

bool isAllowed(const client::AclRule& rule) {
    return rule.permission == client::AclPermission::Allow;
}

} // namespace models::state::terraform
