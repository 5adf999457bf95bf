#include "models/access/acl_admission.h"

#include "embedded-broker/security/host_range.h"
#include "models/access/presets.h"
#include "models/access/text.h"
#include "models/base/names.h"

#include <QRegularExpression>

namespace models::access {

using namespace Qt::StringLiterals;
using client::AclOperation;
using client::AclPattern;
using client::AclResource;
using client::AclRule;

namespace {

std::unexpected<Error> matchesNobody(const QString& why) {
    return fail(ErrorCode::Invalid, Text::tr("ACLs"), why);
}

/// One part of a certificate's name, as Java writes it in the form of RFC 2253.
QString certificatePart(const QString& key, QString value) {
    static const QRegularExpression special(uR"(([,+"<>;=#]))"_s);
    if (value.size() > 1 && value.startsWith(u'"') && value.endsWith(u'"'))
        value = value.sliced(1).chopped(1).replace(special, uR"(\\1)"_s);
    constexpr qsizetype kShortLengthMax = 127;
    if (key.toUpper() != u"EMAILADDRESS" || value.size() > kShortLengthMax)
        return key + u'=' + value;
    // RFC 2253 has no word for this attribute, so its number and its encoded bytes are written.
    const QByteArray encoded = QByteArray(1, static_cast<char>(value.size())) + value.toLatin1();
    return u"1.2.840.113549.1.9.1=#16"_s + QString::fromLatin1(encoded.toHex());
}

/// Java has words for nine attributes, which it writes in capitals. It writes the others by their number.
Result<void> checkCertificateParts(const QStringList& parts) {
    static const QRegularExpression possible(uR"(\A(?:CN|OU|O|L|ST|C|STREET|DC|UID|[\d.]+)=)"_s);
    for (const auto& part : parts)
        if (!part.contains(possible))
            return matchesNobody(Text::tr("no certificate's name has “%1” in Kafka, which writes CN, OU, O, L, ST, C, "
                                          "STREET, DC and UID in capitals, and other attributes by their number")
                                     .arg(shown(part)));
    return {};
}

/// Returns any other name unchanged.
Result<QString> certificateName(const QString& name, const AclDialect& dialect) {
    static const QRegularExpression commonName(uR"((?:\A|[,/])\s*CN\s*=)"_s, QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression part(uR"(\G\s*([\w.]+)(\s*)=\s*("[^"]*"|(?:[^,\\]|\\.)*?)\s*(?:,|\z))"_s);
    if (!name.contains(commonName))
        return name;
    QStringList parts;
    qsizetype end = 0;
    bool hasSpacedSigns = false;
    for (auto matches = part.globalMatch(name); matches.hasNext();) {
        const auto match = matches.next();
        parts.append(certificatePart(match.captured(1), match.captured(3)));
        hasSpacedSigns = hasSpacedSigns || match.capturedLength(2) > 0;
        end = match.capturedEnd();
    }
    if (name.startsWith(u'/') || name.startsWith(u"subject=") || (hasSpacedSigns && parts.size() > 1))
        return matchesNobody(
            Text::tr("“%1” is a certificate's name as OpenSSL prints it, and Kafka writes its parts in "
                     "the opposite order and without spaces (as openssl x509 -subject -nameopt "
                     "RFC2253 does, after “subject=”)")
                .arg(shown(name)));
    if (end != name.size())
        return name;
    if (dialect.keepsCertificateNames)
        TRY(checkCertificateParts(parts));
    return parts.join(u',');
}

Result<QString> admittedPrincipal(const QString& typed, const AclDialect& dialect) {
    QString principal = principalOf(typed);
    const QString type = principal.section(u':', 0, 0);
    const QString name = principal.section(u':', 1).trimmed();
    if (name.isEmpty())
        return matchesNobody(Text::tr("a principal is a type and a name: User:alice"));
    if (type.compare(u"User", Qt::CaseInsensitive) != 0) {
        if (dialect.hasOnlyUsers)
            return matchesNobody(Text::tr("no client is “%1”, because all principals of this cluster begin with User:")
                                     .arg(shown(principal)));
        return principal;
    }
    // The name of a certificate may have a star, as CN=*.example.org does.
    if (name != kWildcard && name.contains(u'*') && !name.contains(u"=*.") && !dialect.hasGlobs)
        return matchesNobody(Text::tr("“%1” matches no user, because a star is a wildcard only in User:*; each user "
                                      "needs ACLs of its own")
                                 .arg(shown(principal)));
    return QString(u"User:"_s + TRY(certificateName(name, dialect)));
}

Result<QString> admittedAddress(const QString& typed) {
    QString address = TRY(clientAddress(typed));
    if (address == u"0.0.0.0" || address == u"0:0:0:0:0:0:0:0")
        return matchesNobody(Text::tr("no client has the address %1; the host * stands for all").arg(shown(typed)));
    return address;
}

Result<void> checkTopicName(const Pattern& pattern) {
    static const QRegularExpression legal(u"\\A[A-Za-z0-9._-]{1,249}\\z"_s);
    const QString& name = pattern.name;
    const bool isPrefix = pattern.kind == AclPattern::Prefixed;
    if (legal.match(name).hasMatch() && (isPrefix || (name != u"." && name != u"..")))
        return {};
    const QString fault =
        isPrefix ? Text::tr("no topic name can begin with “%1”") : Text::tr("no topic can be named “%1”");
    const QString advice = name.contains(u',')
                               ? Text::tr("each topic needs an ACL of its own")
                               : Text::tr("topic names have up to 249 letters, digits, dots, underscores and hyphens");
    return matchesNobody(fault.arg(shown(name)) + u"; "_s + advice);
}

/// A star at the end of a name means a prefix.
Result<Pattern> withoutStar(const Pattern& pattern) {
    const QString& name = pattern.name;
    if (!name.contains(u'*'))
        return pattern;
    if (name.indexOf(u'*') < name.size() - 1 || name == u".*")
        return matchesNobody(
            Text::tr("“%1” matches nothing, because an ACL has an exact name, a prefix, or * for all names")
                .arg(shown(name)));
    return Pattern{name.chopped(1), AclPattern::Prefixed};
}

Result<Pattern> admittedPattern(const AclRule& rule, const AclDialect& dialect) {
    Pattern pattern{rule.name, rule.pattern};
    if (rule.name.isEmpty())
        return matchesNobody(Text::tr("an ACL needs a resource name, or * for all"));
    if (rule.resource == AclResource::Cluster && rule.name != kClusterName)
        return matchesNobody(Text::tr("the cluster resource is named %1").arg(kClusterName));
    if (rule.name == kWildcard && rule.pattern == AclPattern::Prefixed)
        return matchesNobody(Text::tr(
            "the prefix * matches only names that start with a star; to match all names, use the exact name *"));
    if (rule.name == kWildcard || (dialect.hasGlobs && hasWildcards(rule.name)))
        return pattern;
    if (rule.resource == AclResource::User) { // A broker compares the whole principal of a token's owner.
        if (rule.pattern == AclPattern::Literal)
            pattern.name = clientPrincipal(rule.name);
        return withoutStar(pattern);
    }
    if (rule.name.front().isSpace() || (rule.name.back().isSpace() && rule.pattern == AclPattern::Literal))
        return matchesNobody(Text::tr("the name “%1” begins or ends with a space").arg(shown(rule.name)));
    pattern = TRY(withoutStar(pattern));
    if (rule.resource == AclResource::Topic)
        TRY(checkTopicName(pattern));
    return pattern;
}

} // namespace

Result<QString> admittedHost(const QString& typed, const AclDialect& dialect) {
    QString host = typed.trimmed();
    if (host.isEmpty())
        return matchesNobody(Text::tr("an ACL needs a host, or * for all"));
    if (host == kWildcard)
        return host;
    if (host.indexOf(u'/') <= 0)
        return admittedAddress(host);
    if (!broker::security::checkHostRange(host.toStdString()))
        return matchesNobody(Text::tr("“%1” is not a subnet, such as 10.0.0.0/8").arg(shown(host)));
    if (dialect.honorsSubnets)
        return host;
    if (host.endsWith(host.contains(u':') ? u"/128"_s : u"/32"_s))
        return admittedAddress(host.section(u'/', 0, 0));
    return matchesNobody(Text::tr("the subnet %1 matches no client, because this cluster compares only single "
                                  "addresses; subnets need Kafka 4.4 and its metadata.version")
                             .arg(shown(host)));
}

Result<AclRule> admitted(AclRule rule, const AclDialect& dialect) {
    TRY(checkOperation(rule.operation, rule.resource));
    rule.principal = TRY(admittedPrincipal(rule.principal, dialect));
    rule.host = TRY(admittedHost(rule.host, dialect));
    const Pattern pattern = TRY(admittedPattern(rule, dialect));
    rule.name = pattern.name;
    rule.pattern = pattern.kind;
    return rule;
}

QStringList correctionsOf(const AclRule& written, const AclRule& stored) {
    QStringList sentences;
    if (written.principal != stored.principal)
        sentences.append(Text::tr("Kafka knows %1 as %2, so the ACL gets that name.")
                             .arg(shown(written.principal), shown(stored.principal)));
    if (written.host != stored.host)
        sentences.append(Text::tr("Kafka writes the address %1 as %2, so the ACL gets that host.")
                             .arg(shown(written.host), shown(stored.host)));
    if (written.name != stored.name)
        sentences.append(
            Text::tr("“%1” would match nothing, so the ACL is for %2.").arg(shown(written.name), resourceText(stored)));
    return sentences;
}

QString whyIneffective(const AclRule& rule, const AclDialect& dialect) {
    const auto corrected = admitted(rule, dialect);
    if (!corrected)
        return corrected.error().why;
    if (corrected->principal != rule.principal)
        return Text::tr("Kafka knows %1 as %2").arg(shown(rule.principal), shown(corrected->principal));
    if (corrected->host != rule.host)
        return Text::tr("Kafka writes the address %1 as %2").arg(shown(rule.host), shown(corrected->host));
    if (corrected->name != rule.name)
        return Text::tr("“%1” matches nothing, and probably means %2").arg(shown(rule.name), resourceText(*corrected));
    return {};
}

QString clientPrincipal(const QString& typed) {
    return admittedPrincipal(typed, {.hasGlobs = true}).value_or(principalOf(typed));
}

Result<QString> clientAddress(const QString& typed) {
    QString host = typed.trimmed();
    // Kafka shows the host of a group's member with a slash before it.
    const auto address =
        broker::security::hostAsKafkaWritesIt(host.sliced(host.startsWith(u'/') ? 1 : 0).toStdString());
    if (!address)
        return matchesNobody(
            Text::tr("“%1” matches no client, because Kafka knows clients only by their IP address, such as 10.1.2.3")
                .arg(shown(host)));
    return QString::fromStdString(*address);
}

Result<void> checkOperation(AclOperation operation, AclResource type) {
    if (operation == AclOperation::All || operationsOf(type).contains(operation))
        return {};
    QStringList names;
    for (const auto each : operationsOf(type))
        names.append(nameOf(each));
    return matchesNobody(
        Text::tr("%1 does not apply to a %2, which has %3").arg(nameOf(operation), nameOf(type), names.join(u", "_s)));
}

} // namespace models::access
