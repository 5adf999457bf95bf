#include "models/connect/secret_masking.h"

#include "models/base/names.h"
#include "models/connect/text.h"

#include <QRegularExpression>
#include <algorithm>

namespace models::connect {

using namespace Qt::StringLiterals;

namespace {

/// A shorter secret is hidden in a text only where it is a word of its own, because it may be part of ordinary words.
constexpr qsizetype kUnmistakableLength = 12;

struct SecretSpan {
    qsizetype start = 0;
    qsizetype length = 0;
};

/// A setting holds one value. In prose, such as a trace, a space also ends a secret.
enum class TextKind { Prose, Setting };

/// Each pattern puts the secret into group 1.
QList<QRegularExpression> secretPatterns(TextKind kind) {
    const QString name = uR"re((?:password|passwd|pwd|passphrase|secret|token|\bx-auth|\bsig|(?<=[?&;])pass)re"
                         uR"re(|(?:api|access|account|private|secret|subscription|functions)[-_.]?key))re"_s;
    QStringList patterns{
        // The login in a URL. SQL Server's ://host:1433;user=a@b is none.
        uR"re(://[^/:@\s]{0,256}:(?!\d{1,5};\w+=)([^\s/]{1,1024})@)re"_s, uR"re(https?://([^/:@\s?#"']{1,1024})@)re"_s,
        uR"re(jdbc:oracle:\w{1,8}:[^/@:\s]{1,256}/(?|"([^"]{1,1024})"|([^@\s]{1,1024}))@)re"_s,
        // Whoever knows the path of a webhook can post to it.
        uR"re(https://(?:hooks\.[\w.-]{1,64}/\w+|[\w.-]{1,128}(?:/\w+)?/webhook(?:s|b2)?)/([^\s"'?]{8,1024}))re"_s,
        uR"re([?&](?:key|code|auth|[\w-]{0,32}(?:signature|credentials?))=([^&\s"']+))re"_s,
        uR"re(authorization["']?\s?[=:]\s?["']?(?:bearer|basic|token|apikey|splunk)\s([^\s,;|"']+))re"_s,
        uR"re(-----BEGIN [A-Z ]{0,32}PRIVATE KEY-----((?:[^-]++|-(?!----))++))re"_s,
        name + uR"re((?:\\?["']\s{0,8}:|\s{0,8}=|(?<=-key|-token|-auth|apikey):)\s{0,8})re"
               uR"re((?|"((?:[^"\\]++|\\.)++)"|\\"(.{1,4096}?)\\"|'((?:[^'\\]++|\\.|'')++)'|'([^']+)')re"
               uR"re(|\{((?:[^}]++|\}\})++)\}|\{([^}]+)\}|([^&;\s"']+)))re"_s};
    if (kind == TextKind::Setting)
        patterns += {
            // A password with a slash or a space, unless the text reads as a host and its port.
            uR"re(://[^/:@\s\[{;?]{0,256}:(?!\d{1,5}[/,;?\s]|\$\{)([^@\r\n]{1,1024}(?:@[^@?;=,\s]{0,256}(?=@))*)@)re"_s,
            // Oracle's USER/PASSWORD@HOST
            uR"re(^[\w$#]{1,128}/(?|"([^"]{1,1024})"|([^@\s/]{1,1024}))@[\w./:(-])re"_s,
            // These values end only at the separator of a connection string, of a URL's query or of lines.
            uR"re((?:;|^(?=[^=;]{1,64}=[^=;]*;))\s?[\w.-]{0,64}?)re"_s + name + uR"re(\s?=\s?([^;\s"'{][^;\r\n]*))re"_s,
            uR"re([?&][\w.-]{0,64}?)re"_s + name + uR"re(=([^&\s"'{][^&\r\n]*))re"_s,
            name + uR"re(: +(?|"([^"]+)"|'([^']+)'|([^\s"'][^,|\r\n]*)))re"_s};
    QList<QRegularExpression> compiled;
    compiled.reserve(patterns.size());
    for (const auto& pattern : std::as_const(patterns))
        compiled.append(QRegularExpression(pattern, QRegularExpression::CaseInsensitiveOption));
    return compiled;
}

/// The secrets inside a longer text, in order: in a URL, a connection string, JSON or an HTTP header. Matches that
/// overlap are joined, so that no reading of an ambiguous text leaves a part visible.
QList<SecretSpan> embeddedSecrets(const QString& text, TextKind kind = TextKind::Setting) {
    static const auto inProse = secretPatterns(TextKind::Prose);
    static const auto inSettings = secretPatterns(TextKind::Setting);
    if (!text.contains(u'=') && !text.contains(u':') && !text.contains(u'@') && !text.contains(u"-----"))
        return {};
    QList<SecretSpan> found;
    for (const auto& pattern : kind == TextKind::Prose ? inProse : inSettings)
        for (auto matches = pattern.globalMatch(text); matches.hasNext();)
            if (const auto match = matches.next(); !isReference(match.captured(1)))
                found.append({match.capturedStart(1), match.capturedLength(1)});
    std::ranges::sort(found, {}, &SecretSpan::start);
    QList<SecretSpan> spans;
    for (const auto& span : std::as_const(found)) {
        if (spans.isEmpty() || span.start > spans.last().start + spans.last().length)
            spans.append(span);
        else
            spans.last().length = std::max(spans.last().length, span.start + span.length - spans.last().start);
    }
    return spans;
}

QString withoutEmbeddedSecrets(const QString& text, TextKind kind) {
    QString masked;
    qsizetype copied = 0;
    for (const auto& span : embeddedSecrets(text, kind)) {
        masked += text.sliced(copied, span.start - copied) + kMask;
        copied = span.start + span.length;
    }
    return copied == 0 ? text : QString(masked + text.sliced(copied));
}

bool isWhollySecret(const QString& name, const QString& value, const QSet<QString>& passwords) {
    return !value.isEmpty() && (passwords.contains(name) || namesSecret(name)) && !isReference(value);
}

QString withoutSecret(const QString& text, const QString& secret) {
    if (secret.size() >= kUnmistakableLength)
        return QString(text).replace(secret, kMask);
    const auto isInWord = [&text](qsizetype at) { return at >= 0 && at < text.size() && text[at].isLetterOrNumber(); };
    QString masked;
    qsizetype copied = 0;
    for (qsizetype at = text.indexOf(secret); at >= 0; at = text.indexOf(secret, std::max(at + 1, copied))) {
        if (isInWord(at - 1) || isInWord(at + secret.size()))
            continue;
        masked += text.sliced(copied, at - copied) + kMask;
        copied = at + secret.size();
    }
    return masked + text.sliced(copied);
}

/// Returns nothing if `edited` has a mask for which `current` has no secret.
std::optional<QString> restoredValue(const QString& name, const QString& edited, const QString& current,
                                     const QSet<QString>& passwords) {
    if (!hasMask(edited))
        return edited;
    // Confluent Cloud sends asterisks of its own, and keeps the secret when it gets them back.
    if (edited == current || edited == maskedValue(name, current, passwords))
        return current;
    if (passwords.contains(name) || namesSecret(name))
        return std::nullopt;
    const auto places = embeddedSecrets(edited);
    const auto secrets = embeddedSecrets(current);
    QString restored = edited;
    for (qsizetype i = places.size() - 1; i >= 0; --i) {
        if (edited.sliced(places[i].start, places[i].length) != kMask)
            continue;
        if (places.size() != secrets.size())
            return std::nullopt;
        restored.replace(places[i].start, places[i].length, current.sliced(secrets[i].start, secrets[i].length));
    }
    // Asterisks are ordinary text in a setting without secrets, such as the replacement of MaskField.
    if (hasMask(restored) && !secrets.isEmpty())
        return std::nullopt;
    return restored;
}

} // namespace

bool isReference(const QString& value) {
    const QString text = value.trimmed();
    return text.startsWith(u"${") && text.indexOf(u'}') == text.size() - 1 && text.contains(u':');
}

bool hasMask(const QString& value) {
    return value.contains(kMask);
}

QString maskedValue(const QString& name, const QString& value, const QSet<QString>& passwords) {
    return isWhollySecret(name, value, passwords) ? QString(kMask) : withoutEmbeddedSecrets(value, TextKind::Setting);
}

Config maskedConfig(const Config& config, const QSet<QString>& passwords) {
    Config masked = config;
    for (auto setting = masked.begin(); setting != masked.end(); ++setting)
        *setting = maskedValue(setting.key(), *setting, passwords);
    return masked;
}

QStringList secretsOf(const Config& config, const QSet<QString>& passwords) {
    QStringList secrets;
    for (auto setting = config.begin(); setting != config.end(); ++setting) {
        if (isWhollySecret(setting.key(), *setting, passwords)) {
            secrets << *setting << setting->trimmed();
            if (setting.key().endsWith(u"user.info"))
                secrets.append(setting->section(u':', 1));
        }
        // A driver may read a shorter password from the setting than the one that is masked there.
        for (const TextKind kind : {TextKind::Setting, TextKind::Prose})
            for (const auto& span : embeddedSecrets(*setting, kind))
                secrets.append(setting->sliced(span.start, span.length));
    }
    secrets.removeAll(QString());
    secrets.removeDuplicates();
    return secrets;
}

QString maskedText(const QString& text, const QStringList& secrets) {
    if (text.isEmpty())
        return text;
    QStringList longestFirst = secrets;
    std::ranges::sort(longestFirst, std::greater(), [](const QString& secret) { return secret.size(); });
    QString masked = text;
    for (const auto& secret : std::as_const(longestFirst))
        if (!secret.isEmpty())
            masked = withoutSecret(masked, secret);
    return withoutEmbeddedSecrets(masked, TextKind::Prose);
}

Result<Config> withSecretsRestored(const Config& edited, const Config& current, const QSet<QString>& passwords) {
    Config restored = edited;
    for (auto setting = restored.begin(); setting != restored.end(); ++setting) {
        const auto value = restoredValue(setting.key(), *setting, current.value(setting.key()), passwords);
        if (!value)
            return fail(ErrorCode::Invalid, setting.key(),
                        Text::tr("The value of %1 is masked, and Samsa does not know the secret behind the mask. Enter "
                                 "the whole value.")
                            .arg(setting.key()));
        *setting = *value;
    }
    return restored;
}

} // namespace models::connect
