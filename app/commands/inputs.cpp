#include "app/commands/inputs.h"

#include "app/common/terminal.h"
#include "app/common/text.h"
#include "embedded-broker/platform/terminal.h"

namespace app::commands {
namespace {

constexpr qint64 kInputBytesMax = 128 << 20;

/// Asks twice, because the secret is about to be stored and nobody sees a typing mistake.
models::Result<QByteArray> askNewSecret(const Option& option) {
    const auto invalid = [&option](const QString& why) {
        return models::fail(models::ErrorCode::Invalid, option.displayName(), why);
    };
    const QString name = QString(option.parameter.name).replace(u'-', u' ');
    auto secret = common::askSecret(Text::tr("Enter the %1:").arg(name));
    if (!secret)
        return invalid(
            Text::tr("without a terminal, give a file that holds the %1, or - for standard input").arg(name));
    if (secret->isEmpty())
        return invalid(Text::tr("nothing was entered"));
    if (common::askSecret(Text::tr("Enter it again:")) != secret)
        return invalid(Text::tr("the two entries differ"));
    return secret;
}

models::Result<QByteArray> contentOf(const Option& option, const QString& path) {
    if (option.parameter.type == Parameter::Type::File)
        return common::readInput(option.displayName(), path, kInputBytesMax);
    if (path == u"-" && platform::isTerminal(platform::kStandardInput))
        return askNewSecret(option);
    return common::readSecretText(option.displayName(), path);
}

} // namespace

models::Result<Arguments> withInputs(const Syntax& syntax, const Parsed& parsed) {
    Arguments arguments;
    bool hasReadStandardInput = false;
    for (const auto& option : syntax.options) {
        const auto& parameter = option.parameter;
        if (option.isBuiltIn)
            continue;
        const bool isSecret = parameter.type == Parameter::Type::Secret;
        const QStringList values = parsed.own.texts(parameter.name);
        if (isSecret && parameter.required && values.isEmpty())
            arguments.addBytes(parameter.name, TRY(askNewSecret(option)));
        for (const auto& value : values) {
            if (!isSecret && parameter.type != Parameter::Type::File) {
                // A single value keeps its bytes, even if they are not UTF-8.
                arguments.addBytes(parameter.name,
                                   values.size() == 1 ? parsed.own.bytes(parameter.name) : value.toUtf8());
                continue;
            }
            if (value == u"-" && std::exchange(hasReadStandardInput, true))
                return models::fail(models::ErrorCode::Invalid, option.displayName(),
                                    Text::tr("only one option can read standard input"));
            arguments.addBytes(parameter.name, TRY(contentOf(option, value)));
            if (!isSecret) // A plan shows this path in its command.
                arguments.add(u'@' + parameter.name, value);
        }
    }
    // A command that saves a registry's address lists --registry too, and must not drop it.
    const QString registry = parsed.builtIn.text(u"registry"_s), ownName = u"registry-url"_s;
    if (registry.isEmpty() || syntax.named(u"--"_s + ownName) == nullptr)
        return arguments;
    if (!arguments.has(ownName))
        arguments.add(ownName, registry);
    else if (arguments.text(ownName) != registry)
        return models::fail(models::ErrorCode::Invalid, u"--registry"_s,
                            Text::tr("--registry-url names another registry; give only one of them"));
    return arguments;
}

} // namespace app::commands
