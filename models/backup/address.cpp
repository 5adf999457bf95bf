#include "models/backup/address.h"

#include "models/backup/place.h"
#include "models/backup/text.h"
#include "models/client/secret_parameters.h"

namespace models::backup {

using namespace Qt::StringLiterals;
using operations::Parameter;

QStringList Address::words() const {
    return passphrase.isEmpty() ? QStringList{place} : QStringList{place, u"--passphrase-file"_s, u"<passphrase>"_s};
}

QList<Parameter> addressParameters(const QList<Parameter>& more) {
    return QList<Parameter>{{.name = u"place"_s,
                             .help = Text::tr("A folder, or s3://BUCKET/PREFIX. For other providers, add "
                                              "?endpoint=URL."),
                             .positional = true,
                             .required = true,
                             .label = Text::tr("Folder or bucket"),
                             .chooser = operations::Parameter::Chooser::Folder}} +
           more +
           QList<Parameter>{{.name = client::kPassphraseParameter,
                             .type = Parameter::Type::Secret,
                             .help = Text::tr("The passphrase with which the backups in this place are encrypted."),
                             .label = Text::tr("Passphrase")}};
}

Result<Address> addressIn(const operations::Arguments& arguments) {
    // An empty file is usually a secret that was not mounted, and must not come to mean no encryption.
    if (arguments.has(client::kPassphraseParameter) && arguments.text(client::kPassphraseParameter).isEmpty())
        return fail(ErrorCode::Invalid, u"--passphrase-file"_s, Text::tr("the passphrase is empty"));
    return Address{TRY(placeName(arguments.text(u"place"_s))), arguments.text(client::kPassphraseParameter)};
}

QStringList patternsIn(const operations::Arguments& arguments) {
    QStringList patterns = arguments.texts(u"topic"_s).join(u',').remove(u' ').split(u',', Qt::SkipEmptyParts);
    patterns.removeDuplicates();
    // An empty value is usually a shell variable that was not set, and must not come to mean all topics.
    return patterns.isEmpty() && arguments.has(u"topic"_s) ? QStringList{u"\"\""_s} : patterns;
}

} // namespace models::backup
