#include "models/masking/personal_data.h"

#include "models/masking/text.h"

#include <QRegularExpression>

namespace models::masking {

using namespace Qt::StringLiterals;

namespace {

/// "billingEmail_2" becomes "billing email".
QString wordsOf(QString name) {
    static const QRegularExpression boundary(u"(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])|[^A-Za-z]+"_s);
    return name.replace(boundary, u" "_s).simplified().toLower();
}

bool hasIbanChecksum(QString text) {
    text.remove(u' ');
    int rest = 0;
    for (const QChar c : text.sliced(4) + text.first(4))
        rest = c.isDigit() ? (rest * 10 + c.digitValue()) % 97 : (rest * 100 + c.unicode() - 'A' + 10) % 97;
    return text.size() >= 15 && rest == 1;
}

bool hasLuhnChecksum(QString text) {
    text.remove(u' ').remove(u'-');
    int sum = 0;
    for (qsizetype i = 0; i < text.size(); ++i) {
        const int digit = text[text.size() - 1 - i].digitValue() * (i % 2 == 1 ? 2 : 1);
        sum += digit / 10 + digit % 10;
    }
    return sum % 10 == 0;
}

} // namespace

Personal personalByName(const QString& name, const QString& parent) {
    // Each pattern must match the last words of the name, so that "email verified" and "phone model" do not count.
    const auto ending = [](const char* words) {
        return QRegularExpression(u"\\b(%1)(e?s)?$"_s.arg(QLatin1String(words)));
    };
    static const std::pair<Personal, QRegularExpression> kinds[] = {
        {Personal::Email, ending("e? ?mail( ?address)?")},
        {Personal::IpAddress, ending("ip( ?v)?( ?addr(ess)?)?|remote addr(ess)?|forwarded for")},
        {Personal::Iban, ending("iban|(bank )?account ?(number|no)|bank account")},
        {Personal::Card, ending("pan|card ?(number|no)|credit ?card")},
        {Personal::Phone, ending("((tele|cell|mobile )?phone|mobile|fax|msisdn)( ?(number|no))?")},
        {Personal::BirthDate, ending("birth ?(date|day)|date ?of ?birth|dob|born( on| at)?")},
        {Personal::Secret,
         ending("password|passwd|secret|cvv|cvc|authorization|cookie|api ?key|(access|refresh) token")},
        {Personal::Identifier,
         ending("ssn|(social security|passport|tax|national|licen[cs]e) ?(number|no|id)|passport")},
        {Personal::Name,
         ending("(first|last|middle|given|family|full|maiden|sur|fore|nick|user|display|customer|holder|"
                "contact|recipient) ?name|card ?holder")},
        {Personal::Address, ending("address( line)?|street( name)?|house ?number|city|(zip|post|postal) ?code|zip")}};
    static const QRegularExpression person =
        ending("customer|user|person|contact|recipient|sender|owner|holder|employee|patient|buyer|payer|payee|member");
    const QString words = wordsOf(name);
    for (const auto& [kind, pattern] : kinds)
        if (words.contains(pattern))
            return kind;
    const QString around = wordsOf(parent);
    if (words == u"name" && around.contains(person))
        return Personal::Name;
    return around.endsWith(u"address") && (words == u"line" || words == u"name") ? Personal::Address : Personal::None;
}

Personal personalInText(const QString& text, bool& isWhole) {
    static const std::pair<Personal, QRegularExpression> kinds[] = {
        {Personal::Email, QRegularExpression(uR"((?<![\w.+-])[\w.+-]{1,64}@[\w-]+(\.[\w-]+)*\.[A-Za-z]{2,}\b)"_s)},
        {Personal::Iban, QRegularExpression(uR"(\b[A-Z]{2}\d\d( ?[A-Z0-9]{4}){2,7}( ?[A-Z0-9]{1,3})?\b)"_s)},
        {Personal::Card, QRegularExpression(uR"((?<![\w.-])[2-6]\d{3}([ -]?\d){10,15}(?![\w-]))"_s)},
        {Personal::IpAddress,
         QRegularExpression(
             uR"((?<![\w.])((25[0-5]|2[0-4]\d|1?\d?\d)\.){3}(25[0-5]|2[0-4]\d|1?\d?\d)(?!\.?\w)|)"
             uR"((?<![\w:])([0-9a-fA-F]{1,4}(:[0-9a-fA-F]{1,4}){7}|[23f][0-9a-f]{3}(:[0-9a-f]{1,4}){0,5}::[0-9a-f:]*)(?![\w:]))"_s)},
        {Personal::Phone,
         QRegularExpression(
             uR"((?<![\w:.+-])(\+[1-9]([ ()./-]{0,2}\d){7,14}|\(\d{3}\) ?\d{3}[ -]\d{4}|\d{3}-\d{3}-\d{4}|)"
             uR"(0[1-9]\d{1,3}[ /]\d{3,4} ?\d{3,5})(?![\w-]))"_s)}};
    for (const auto& [kind, pattern] : kinds)
        for (auto matches = pattern.globalMatch(text); matches.hasNext();) {
            const QString found = matches.next().captured();
            if ((kind == Personal::Iban && !hasIbanChecksum(found)) ||
                (kind == Personal::Card && !hasLuhnChecksum(found)))
                continue;
            isWhole = found.size() == text.trimmed().size();
            return kind;
        }
    return Personal::None;
}

QString toText(Personal kind) {
    switch (kind) {
    case Personal::Email:
        return Text::tr("an email address");
    case Personal::Iban:
        return Text::tr("a bank account number");
    case Personal::Card:
        return Text::tr("a card number");
    case Personal::Phone:
        return Text::tr("a phone number");
    case Personal::IpAddress:
        return Text::tr("an IP address");
    case Personal::Name:
        return Text::tr("a person's name");
    case Personal::Address:
        return Text::tr("a postal address");
    case Personal::BirthDate:
        return Text::tr("a date of birth");
    case Personal::Identifier:
        return Text::tr("an official ID");
    case Personal::Secret:
        return Text::tr("a secret");
    case Personal::None:
        break;
    }
    return {};
}

} // namespace models::masking
