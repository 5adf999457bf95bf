#include "models/masking/personal_data.h"

#include "models/masking/text.h"

#include <QRegularExpression>
#include <algorithm>
#include <ranges>
#include <vector>

namespace models::masking {

using namespace Qt::StringLiterals;

namespace {

/// One in 97 hexadecimal IDs has the checksum by chance, so these also need a country and its length.
bool isHexadecimalId(const QString& upperCase) {
    static const QRegularExpression pattern(
        uR"(^(?!(AD.{22}|AE.{21}|BA\d{18}|BE\d{14}|BF.{26}|CF.{25}|DE\d{20}|EE\d{18})$)[0-9A-F]+$)"_s);
    return upperCase.contains(pattern);
}

bool isIban(QString text) {
    text = text.remove(u' ').toUpper();
    int rest = 0;
    for (const QChar c : text.sliced(4) + text.first(4))
        rest = c.isDigit() ? (rest * 10 + c.digitValue()) % 97 : (rest * 100 + c.unicode() - 'A' + 10) % 97;
    return text.size() >= 15 && rest == 1 && !isHexadecimalId(text);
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

/// Matches the last words of a name, so that "email verified" and "phone model" do not count.
QRegularExpression ending(const char* words) {
    return QRegularExpression(u"\\b(%1)(e?s)?$"_s.arg(QLatin1String(words)));
}

/// French, Spanish and Italian name the owner last, as in "nom du client" and "adresse de livraison".
QString withoutOwner(QString words) {
    static const QRegularExpression owner(
        u"( (de|du|del|di|d))? (client|cliente|destinataire|titulaire|utilisateur|contact|livraison|facturation|"
        "postale|complet|completo|famille|fixe|kunde|raw|value|text|old|new)$"_s);
    return words.remove(owner);
}

/// If a pattern has a group called "it", the rest of the match is only its context.
QRegularExpression shape(const QString& pattern) {
    return QRegularExpression(pattern, QRegularExpression::UseUnicodePropertiesOption);
}

QRegularExpression postalAddressShape() {
    const QString word = uR"(\p{Lu}[\p{L}'’-]+)"_s;
    const QString number = uR"(\d{1,4} ?[a-zA-Z]?\b(?:[/-]\d{1,3}\b)?)"_s;
    const QString german =
        uR"((?:%1[ -]){0,2}(?:\p{Lu}[\p{L}-]*)?(?i:stra(?:ß|ss)e|str\.?|weg|allee|platz|gasse|damm|ufer|straat|laan) ?%2)"_s
            .arg(word, number);
    const QString english =
        uR"(\d{1,5}[a-zA-Z]? (?:(?:%1|\d+(?:st|nd|rd|th)) ){1,3}(?:Street|St|Road|Rd|Avenue|Ave|Lane|Ln|Drive|Dr|)"
        uR"(Boulevard|Blvd|Way|Court|Place|Square|Terrace|Close|Parkway)\b)"_s.arg(word);
    const QString french = uR"(\d{1,4}(?: ?(?:bis|ter))?,? (?i:rue|avenue|boulevard|bd|chemin|allée|impasse|quai))"
                           uR"((?: (?:de|du|des|la|le))* (?:[dl]['’])?[\p{L}-]+(?: %1){0,3})"_s.arg(word);
    const QString southern =
        uR"((?:Via|Viale|Piazza|Calle|Avenida|Rua|ul\.) (?:\p{Ll}{2,5} ){0,2}%1(?: %1){0,3},? %2)"_s.arg(word, number);
    return shape(uR"((?<!\w)(?:(?:%1|%2|%3|%4)(?:[,;| ]+\d{4,5}[,;| ]+%5)?|)"
                 uR"([A-Z]{1,2}\d[A-Z\d]? \d[ABD-HJLNP-UW-Z]{2}\b))"_s.arg(german, english, french, southern, word));
}

} // namespace

QString wordsOfName(const QString& name) {
    static const QRegularExpression accent(uR"(\p{M})"_s);
    static const QRegularExpression boundary(u"(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])|[^A-Za-z]+"_s);
    QString plain = name.normalized(QString::NormalizationForm_D).remove(accent).replace(u'ß', u"ss"_s);
    return plain.replace(boundary, u" "_s).simplified().toLower();
}

bool namesPerson(const QString& name) {
    static const QRegularExpression person =
        ending("customer|user|person|contact|recipient|sender|owner|holder|employee|patient|buyer|payer|payee|member|"
               "passenger|guest|beneficiary|debtor|creditor|kunden?|\\w*empfae?nger|absender|kae?ufer|\\w*inhaber|"
               "benutzer|mitarbeiter|destinataire|expediteur|acheteur|titulaire|beneficiaire|utilisateur|cliente");
    return wordsOfName(name).contains(person);
}

Personal personalByName(const QString& name, const QString& parent) {
    static const std::pair<Personal, QRegularExpression> kinds[] = {
        {Personal::Email, ending("e? ?mail( ?add?resse?| ?addr)?|courriel|correo( electronico)?")},
        {Personal::IpAddress, ending("ip( ?v)?( ?add?r(esse?)?)?|remote addr(ess)?|forwarded for")},
        {Personal::Iban, ending("iban|(bank )?account ?(number|no)|bank account|konto ?(nummer|nr)|bankverbindung|rib|"
                                "numero (de )?compte")},
        {Personal::Card, ending("pan|(card|cc) ?(number|no|num)|credit ?card|(kredit)?karten ?(nummer|nr)|kreditkarte|"
                                "numero (de )?(carte|tarjeta)|carte bancaire")},
        {Personal::Phone,
         ending("((tele|cell|mobile )?phone|mobile|fax|msisdn|tel)( ?(number|no|nr))?|portable|movil|"
                "(telefon|handy|mobil|mobilfunk|festnetz)( ?(nummer|nr))?|rufnummer|telefono|telefoon")},
        {Personal::BirthDate, ending("birth ?(date|day|year)|(date|year) ?of ?birth|dob|born( on| at)?|geboren( am)?|"
                                     "geb(urts)? ?(datum|tag|jahr)|naissance|nacimiento|nascita|geboortedatum")},
        {Personal::Secret,
         ending("password|passwd|pwd|secret|cvv|cvc|pin|otp|authorization|cookie|credential|jwt|"
                "(api|private|secret|access) ?key|(access|refresh|auth|id|session|api|bearer|reset) ?token|^token|"
                "session ?id|passwort|kennwort|mot de passe|contrasena")},
        {Personal::Identifier,
         ending("ssn|(social security|passport|tax|national|licen[cs]e|insurance) ?(number|no|id)|passport|"
                "licen[cs]e plate|steuer ?(id|nummer|nr)|\\w*(ausweis|versicherungs|versicherten|pass) ?(nummer|nr)|"
                "securite sociale|nir|passeport|dni|codice fiscale|pesel|bsn")},
        {Personal::Name,
         ending("(person|first|last|middle|given|family|full|maiden|sur|fore|nick|user|display|customer|holder|contact|"
                "recipient|buyer|payer|payee|passenger|patient|guest|vor|nach|familien|geburts|kunden|benutzer) ?name|"
                "(card|account) ?holder|(konto|karten)inhaber|ansprechpartner|prenom|^nom|titulaire|apellido|cognome|"
                "voornaam|achternaam|^(payer|payee)")},
        {Personal::Address,
         ending("address( line)?|street( name)?|house ?(number|no)|city|town|(zip|post|postal) ?code|zip|latitude|"
                "longitude|lat|lon|lng|\\w*adresse|\\w*anschrift|strasse|haus ?(nummer|nr)|plz|postleitzahl|(wohn)?ort|"
                "stadt|rue|ville|code postal|direccion|calle|ciudad|codigo postal|indirizzo|citta|straat|woonplaats")}};
    const QString words = wordsOfName(name);
    const QString owned = withoutOwner(words);
    for (const auto& [kind, pattern] : kinds)
        if (words.contains(pattern) || owned.contains(pattern))
            return kind;
    if (words == u"name" && namesPerson(parent))
        return Personal::Name;
    const bool isInAddress = wordsOfName(parent).endsWith(u"address");
    return isInAddress && (words == u"line" || words == u"name") ? Personal::Address : Personal::None;
}

QList<PersonalPart> personalParts(const QString& text) {
    static const std::pair<Personal, QRegularExpression> kinds[] = {
        {Personal::Secret, shape(uR"(://(?<it>[^\s/:@]+:[^\s/@]+)@)"_s)},
        {Personal::Email, shape(uR"((?<![\w.+-])\w[\w.+'-]{0,63}(@|%40)[\w-]+(\.[\w-]+)*\.\p{L}{2,}\b)"_s)},
        {Personal::Secret, shape(uR"(\b(?:Bearer|Basic) (?<it>(?=\S*[\d=]|\S+\p{Lu})[\w.~+/=-]{8,}))"_s)},
        {Personal::Secret,
         shape(uR"(\b(eyJ[\w-]{8,}\.[\w-]{4,}(\.[\w-]*)?|[sr]k_(live|test)_\w{8,}|gh[pousr]_\w{20,}|)"
               uR"(xox[abprs]-[\w-]{10,}|A[KS]IA[A-Z0-9]{16})|-----BEGIN [A-Z ]*PRIVATE KEY-----[^-]*)"_s)},
        {Personal::Iban,
         shape(uR"(\b([A-Z]{2}\d\d( ?[A-Z0-9]{4}){2,7}( ?[A-Z0-9]{1,3})?|[a-z]{2}\d\d[a-z0-9]{11,30})\b)"_s)},
        {Personal::Card, shape(uR"((?<![\w.-])[2-6]\d{3}([ -]?\d){10,15}(?![\w-]))"_s)},
        {Personal::IpAddress,
         shape(
             uR"((?<![\w.])((25[0-5]|2[0-4]\d|1?\d?\d)\.){3}(25[0-5]|2[0-4]\d|1?\d?\d)(?!\.?\w)|)"
             uR"((?<![\w:])(?i:[0-9a-f]{1,4}(:[0-9a-f]{1,4}){7}|[23f][0-9a-f]{3}(:[0-9a-f]{1,4}){0,5}::[0-9a-f:]*)(?![\w:]))"_s)},
        {Personal::Phone,
         shape(uR"((?<![\w:.+-])(\+[1-9]([ ()./-]{0,2}\d){7,14}|\(\d{3}\) ?\d{3}[ -]\d{4}|\d{3}[.-]\d{3}[.-]\d{4}|)"
               uR"(0[1-9]([ .]\d\d){4}|00[1-9]\d( \d{1,8}){2,5}|\(0\d{2,4}\) ?\d[\d ]{3,9}\d|)"
               uR"(0[1-9]\d{1,3}( ?/ ?| )\d{3,4} ?\d{3,5})(?![\w-]))"_s)},
        {Personal::Identifier, shape(uR"((?<![\w-])\d{3}-\d\d-\d{4}(?![\w-]))"_s)},
        {Personal::Address, postalAddressShape()},
        {Personal::Name,
         shape(
             uR"(\b(?:Mrs?|Ms|Dr|Herrn?|Frau|Mme|Mlle|Madame|Monsieur)\.? (?<it>\p{Lu}[\p{L}'’-]+(?: \p{Lu}[\p{L}'’-]+){0,2}))"_s)}};
    QList<PersonalPart> parts;
    std::vector<bool> isTaken(static_cast<std::size_t>(text.size()));
    for (const auto& [kind, pattern] : kinds)
        for (auto matches = pattern.globalMatch(text); matches.hasNext();) {
            const auto match = matches.next();
            const int group = match.capturedStart(u"it") >= 0 ? 1 : 0;
            const QString found = match.captured(group);
            const auto span = std::ranges::subrange(isTaken.begin() + match.capturedStart(group),
                                                    isTaken.begin() + match.capturedEnd(group));
            if ((kind == Personal::Iban && !isIban(found)) || (kind == Personal::Card && !hasLuhnChecksum(found)) ||
                std::ranges::find(span, true) != span.end())
                continue;
            std::fill(span.begin(), span.end(), true);
            parts.append({match.capturedStart(group), found.size(), kind});
        }
    return parts;
}

Personal personalInText(const QString& text, bool& isWhole) {
    const auto parts = personalParts(text);
    if (parts.isEmpty())
        return Personal::None;
    isWhole = parts.first().length == text.trimmed().size();
    return parts.first().kind;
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
