#include "models/client/settings_text.h"

#include "models/base/reason.h"
#include "models/client/service_settings.h"

#include <QRegularExpression>

namespace models::client {

using namespace Qt::StringLiterals;

namespace {

/// It ends placeholders that refer to each other.
constexpr int kReplacementsMax = 64;

/// The position of the brace that closes the placeholder at `start`, or -1.
qsizetype endOfPlaceholder(const QString& text, qsizetype start) {
    int depth = 0;
    for (qsizetype at = start; at < text.size(); ++at) {
        if (text[at] == u'{')
            ++depth;
        else if (text[at] == u'}' && --depth == 0)
            return at;
    }
    return -1;
}

Result<QString> fillWithin(const Placeholders& placeholders, const QString& text, int& replacementsLeft) {
    static const QRegularExpression kStart(uR"(\$\{([A-Za-z_][\w.\[\]]*(?:-[\w.]+)*)(?=[:}]))"_s);
    static const QRegularExpression kShellStart(uR"(\$\{([A-Za-z_]\w*)(?=:?[-?]|\}))"_s);
    static const QRegularExpression kShellDefault(u"\\A:?-"_s), kDefault(u"\\A:"_s);
    QString filled;
    for (qsizetype at = 0;;) {
        const auto start = (placeholders.isShell ? kShellStart : kStart).match(text, at);
        const qsizetype end = start.hasMatch() ? endOfPlaceholder(text, start.capturedStart()) : -1;
        if (end < 0)
            return QString(filled + text.sliced(at));
        if (--replacementsLeft < 0)
            return fail(ErrorCode::Invalid, {}, Reason::tr("its placeholders refer to each other, or are too many"));
        filled += text.sliced(at, start.capturedStart() - at);
        const QString rest = text.sliced(start.capturedEnd(), end - start.capturedEnd());
        auto value = placeholders.valueOf(start.captured(1));
        if (placeholders.isShell && value && value->isEmpty() && rest.startsWith(u':'))
            value.reset();
        const auto sign = (placeholders.isShell ? kShellDefault : kDefault).match(rest);
        if (!value && !sign.hasMatch())
            return fail(ErrorCode::Invalid, {},
                        Reason::tr("${%1} has no value; set that variable for the command, or write the value itself")
                            .arg(start.captured(1)));
        if (value && placeholders.isShell)
            filled += *value;
        else
            filled += TRY(fillWithin(placeholders, value ? *value : rest.sliced(sign.capturedEnd()), replacementsLeft));
        at = end + 1;
    }
}

} // namespace

bool isConnectionSetting(const QString& name) {
    static const QRegularExpression kName(
        uR"(\A(?:bootstrap\.servers\z|(?:security|sasl|ssl|basic\.auth|bearer\.auth)\.|)"
        uR"(schema\.registry\.(?:url\z|(?:ssl|basic\.auth|bearer\.auth)\.)))"_s);
    return name.contains(kName);
}

QMap<QString, QString> connectionIn(const SettingsText& text) {
    QMap<QString, QString> connection;
    for (const auto& setting : text.settings)
        if (isConnectionSetting(setting.name))
            connection.insert(setting.name, setting.value);
    for (const auto& problem : text.problems)
        connection.insert(problem.what, problem.why);
    return connection;
}

Result<QString> Placeholders::fill(const QString& text) const {
    int replacementsLeft = kReplacementsMax;
    return fillWithin(*this, text, replacementsLeft);
}

void addFilled(SettingsText& text, Setting setting, const Result<QString>& value) {
    if (value) {
        setting.value = value->trimmed();
        text.settings.append(setting);
    } else if (isConnectionSetting(setting.name) && !isServiceSetting(setting.name)) {
        text.problems.append({value.error().code, setting.name, value.error().why});
    } else {
        text.notes.append(Reason::tr("%1 is not used: %2.").arg(setting.name, value.error().why));
        if (isConnectionSetting(setting.name))
            text.unused.append(setting.name);
    }
}

} // namespace models::client
