#include "ui/messages/decoder_choice.h"

#include "models/base/text_conversion.h"
#include "models/registry/registry_config.h"
#include "models/serdes/decoder_program.h"
#include "ui/shell/manual_link.h"
#include "ui/widgets/button.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"

#include <QActionGroup>
#include <QFileDialog>
#include <QFileInfo>
#include <QMenu>
#include <QUrl>
#include <QVBoxLayout>

namespace ui::messages {

namespace serdes = models::serdes;

namespace {
constexpr qsizetype kTypesMax = 200;

QString shownName(serdes::Format format) {
    switch (format) {
    case serdes::Format::Automatic:
        return DecoderChoice::tr("Automatic");
    case serdes::Format::Text:
        return DecoderChoice::tr("Text");
    case serdes::Format::Hex:
        return DecoderChoice::tr("Hex");
    case serdes::Format::Number:
        return DecoderChoice::tr("Number");
    default:
        return serdes::formatName(format);
    }
}
} // namespace

DecoderChoice::DecoderChoice(QWidget* parent)
    : QObject(parent)
    , m_parent(parent) {
    m_action = widgets::localAction(this, shownName(serdes::Format::Automatic), [this] {
        QMenu menu(m_button);
        fill(&menu);
        menu.exec(m_button->mapToGlobal(QPoint(0, m_button->height())));
    });
    m_button = (new widgets::Button(m_action, theme::ButtonKind::Quiet, parent))->small();
}

QWidget* DecoderChoice::button() const {
    return m_button;
}

void DecoderChoice::setReadings(const serdes::Reading& key, const serdes::Reading& value) {
    m_keyTypes = key.types;
    m_valueTypes = value.types;
    const QString name = value.encoding.isEmpty() ? shownName(value.format) : value.encoding;
    m_action->setText(tr("%1 ▾", "a format, with a menu of others")
                          .arg(value.guessed ? tr("%1?", "a format that was guessed").arg(name) : name));
    m_action->setToolTip(tr("The value is shown as %1. Click to choose another decoder or a schema file.")
                             .arg(value.title())
                             .toHtmlEscaped());
}

void DecoderChoice::fill(QMenu* menu) {
    if (m_decoding == nullptr)
        return;
    fill(menu, false);
    menu->addSeparator();
    fill(menu->addMenu(tr("Keys of this topic")), true);
    if (m_decoding->mayNameRegistry())
        menu->addAction(tr("Schema registry…"), this, [this] { askRegistry(); });
}

void DecoderChoice::fill(QMenu* menu, bool ofKey) {
    const auto choice = m_decoding->choice(ofKey);
    auto* formats = new QActionGroup(menu);
    for (const auto format : serdes::kFormats) {
        auto* action = menu->addAction(shownName(format), this, [this, ofKey, choice, format] {
            auto other = choice;
            other.format = format;
            m_decoding->choose(ofKey, other);
        });
        action->setCheckable(true);
        action->setChecked(choice.format == format);
        formats->addAction(action);
    }
    auto* encodings = menu->addMenu(tr("Text in another encoding"));
    for (const char* each : models::kTextEncodings) {
        const QString encoding = QLatin1String(each);
        auto* action = encodings->addAction(encoding, this, [this, ofKey, encoding] {
            m_decoding->choose(ofKey, {serdes::Format::Encoded, {}, {}, encoding, m_decoding->choice(ofKey).program});
        });
        action->setCheckable(true);
        action->setChecked(choice.format == serdes::Format::Encoded && choice.encoding == encoding);
    }
    menu->addSeparator();
    menu->addAction(tr("Use a schema file…"), this, [this, ofKey] { promptForFile(ofKey); });
    auto* program = menu->addAction(tr("Use a program of your own…"), this, [this, ofKey] { askProgram(ofKey); });
    program->setCheckable(true);
    program->setChecked(!choice.program.isEmpty());
    if (choice.schemaFile.isEmpty())
        return;
    const auto& types = ofKey ? m_keyTypes : m_valueTypes;
    if (types.size() > 1) {
        auto* messages = menu->addMenu(tr("Message type"));
        for (const auto& type : types.first(std::min(types.size(), kTypesMax))) {
            auto* action = messages->addAction(type, this, [this, ofKey, choice, type] {
                auto other = choice;
                other.message = type;
                m_decoding->choose(ofKey, other);
            });
            action->setCheckable(true);
            action->setChecked(choice.message == type);
        }
    }
    menu->addAction(tr("Stop using %1").arg(QFileInfo(choice.schemaFile).fileName()), this, [this, ofKey, choice] {
        auto other = choice;
        other.schemaFile.clear();
        other.message.clear();
        m_decoding->choose(ofKey, other);
    });
}

void DecoderChoice::askRegistry() {
    auto* dialog = new widgets::Dialog(tr("Schema registry"), tr("Used for all topics of this cluster."), m_parent);
    auto* address = new QLineEdit(m_decoding->registryUrl(), dialog);
    address->setAccessibleName(tr("Address"));
    address->setPlaceholderText(QStringLiteral("http://localhost:8081"));
    widgets::setMono(address);
    dialog->body()->addWidget(address);
    dialog->addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [dialog] { dialog->dismiss(); });
    auto* save = dialog->addChoice(tr("Save"), theme::ButtonKind::Primary, [this, dialog, address] {
        const QString url = address->text().trimmed();
        dialog->dismiss();
        if (m_decoding != nullptr)
            emit m_decoding->registryNamed(url);
    });
    // A login has no place here: the address is stored.
    const auto judge = [address, save] {
        const QString url = address->text().trimmed();
        save->setEnabled(url.isEmpty() ||
                         (models::registry::problemOfUrl(url).isEmpty() && QUrl(url).userInfo().isEmpty()));
    };
    connect(address, &QLineEdit::textChanged, dialog, judge);
    judge();
    dialog->open();
}

void DecoderChoice::promptForFile(bool ofKey) {
    const QString path = QFileDialog::getOpenFileName(m_parent, ofKey ? tr("Key schema") : tr("Value schema"), {},
                                                      tr("Schemas (*.avsc *.proto *.desc *.pb *.protoset *.json)") +
                                                          QStringLiteral(";;") + tr("All files (*)"));
    if (path.isEmpty() || m_decoding == nullptr)
        return;
    m_decoding->choose(ofKey, {.schemaFile = path, .program = m_decoding->choice(ofKey).program});
}

void DecoderChoice::askProgram(bool ofKey) {
    auto* dialog = new widgets::Dialog(
        ofKey ? tr("Program for the keys of %1").arg(m_decoding->topic())
              : tr("Program for the values of %1").arg(m_decoding->topic()),
        tr("Samsa runs this command on your computer, and gives it the topic's messages to decrypt or convert. "
           "Help has the protocol and an example. Clear the command to stop using it."),
        m_parent);
    auto* command = new QLineEdit(serdes::commandText(m_decoding->choice(ofKey).program), dialog);
    command->setAccessibleName(tr("Command"));
    command->setPlaceholderText(QStringLiteral("python3 /path/to/decoder.py"));
    widgets::setMono(command);
    auto* problem = new widgets::PlainLabel({}, dialog, theme::Face::Text, theme::Ink::Bad);
    problem->setWordWrap(true);
    problem->hide();
    dialog->body()->addWidget(command);
    dialog->body()->addWidget(problem);
    shell::linkToManual(dialog, shell::kDecoderProgramSubject);
    dialog->addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [dialog] { dialog->dismiss(); });
    dialog->addChoice(tr("Save"), theme::ButtonKind::Primary,
                      [this, dialog, command, problem, ofKey, topic = m_decoding->topic()] {
                          const QString text = command->text().trimmed();
                          const auto program = text.isEmpty() ? QStringList() : serdes::approveProgram(text);
                          if (!program) {
                              problem->setText(program.error().toString());
                              problem->show();
                              return;
                          }
                          dialog->dismiss();
                          if (m_decoding == nullptr || m_decoding->topic() != topic)
                              return;
                          auto choice = m_decoding->choice(ofKey);
                          choice.program = *program;
                          m_decoding->choose(ofKey, choice);
                      });
    dialog->open();
}

} // namespace ui::messages
