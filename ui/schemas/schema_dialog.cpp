#include "ui/schemas/schema_dialog.h"

#include "models/registry/add_schema.h"
#include "models/registry/schema_diff.h"
#include "models/registry/subject_catalog.h"
#include "models/registry/subject_table_model.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/button.h"
#include "ui/widgets/code_editor.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"

#include <QComboBox>
#include <QFile>
#include <QFileDialog>
#include <QFormLayout>
#include <QJsonDocument>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QStringDecoder>
#include <QTimer>

namespace ui::schemas {

using models::registry::AddSchema;
using models::registry::SchemaDraft;
using namespace Qt::StringLiterals;

namespace {

constexpr int kDebounceMs = 350;
constexpr qint64 kFileMax = 1 << 20;

/// "shop.Address address-value 2" a line.
QList<models::registry::SchemaReference> referencesIn(const QString& text) {
    QList<models::registry::SchemaReference> all;
    for (const auto& line : text.split(u'\n')) {
        const QStringList words = line.simplified().split(u' ', Qt::SkipEmptyParts);
        if (words.size() == 3)
            all.append({words.at(0), words.at(1), words.at(2).toInt()});
    }
    return all;
}

QString referencesText(const QList<models::registry::SchemaReference>& references) {
    QStringList lines;
    for (const auto& each : references)
        lines.append(u"%1 %2 %3"_s.arg(each.name, each.subject, QString::number(each.version)));
    return lines.join(u'\n');
}

QList<widgets::TextProblem> jsonSyntaxProblems(const QByteArray& text) {
    QJsonParseError error{};
    QJsonDocument::fromJson('[' + text + ']', &error); // An Avro schema may be a bare string.
    if (error.error == QJsonParseError::NoError)
        return {};
    const auto position = static_cast<int>(QString::fromUtf8(text.left(std::max(0, error.offset - 2))).size());
    return {{position, 1, SchemaDialog::tr("This is not valid JSON:"), error.errorString() + u'.'}};
}

} // namespace

QString recognizeSchemaType(const QString& schema) {
    static const QRegularExpression protobuf(
        uR"(^\s*((syntax|edition)\s*=|package\s+[\w.]+\s*;|(message|enum)\s+\w+\s*\{))"_s,
        QRegularExpression::MultilineOption);
    if (!schema.trimmed().startsWith(u'{'))
        return schema.contains(protobuf) ? u"PROTOBUF"_s : QString();
    const QJsonObject root = QJsonDocument::fromJson(schema.toUtf8()).object();
    if (root.contains(u"$schema") || root.contains(u"properties") || root[u"type"] == u"object"_s)
        return u"JSON"_s;
    return root.contains(u"fields") || root.contains(u"symbols") ? u"AVRO"_s : QString();
}

SchemaDialog::SchemaDialog(models::registry::SubjectCatalog* book, const QString& subject, const SchemaDraft& start,
                           QWidget* near)
    : Dialog(subject.isEmpty() ? tr("Register a schema") : tr("New version of %1").arg(subject),
             tr("The registry checks the schema as you type. Nothing is registered yet."), near)
    , m_catalog(book) {
    auto* form = widgets::formLayout();
    m_subject = new QLineEdit(subject, this);
    m_subject->setAccessibleName(tr("Subject"));
    m_subject->setPlaceholderText(u"orders-value"_s);
    m_subject->setToolTip(
        tr("For the values of the topic orders, serializers look for orders-value; for its keys, orders-key."));
    widgets::setMono(m_subject);
    form->addRow(tr("Subject"), m_subject);
    m_type = new QComboBox(this);
    m_type->setAccessibleName(tr("Type"));
    for (const auto& type : {u"AVRO"_s, u"PROTOBUF"_s, u"JSON"_s})
        m_type->addItem(models::registry::typeText(type), type);
    m_type->setCurrentIndex(std::max(0, m_type->findData(start.type)));
    form->addRow(tr("Type"), m_type);
    m_text = new widgets::CodeEditor(widgets::Syntax::Json, this);
    m_text->setText(start.text.isEmpty() ? QString() : models::registry::readable(start));
    m_text->setAccessibleName(tr("Schema"));
    m_text->setPlaceholderText(u"{\n  \"type\": \"record\",\n  \"name\": \"Order\",\n  \"fields\": [ … ]\n}"_s);
    m_text->setMinimumHeight(220);
    form->addRow(tr("Schema"), m_text);
    m_references = new QPlainTextEdit(this);
    m_references->setAccessibleName(tr("References"));
    m_references->setPlaceholderText(u"shop.Address address-value 2"_s);
    m_references->setToolTip(tr("Schemas this one references, one per line: reference name, subject and version"));
    m_references->setTabChangesFocus(true);
    m_references->setFixedHeight(theme::scaled(this, 48));
    widgets::setMono(m_references);
    m_references->setPlainText(referencesText(start.references));
    form->addRow(tr("References"), m_references);
    body()->addLayout(form, 1);
    m_verdict = new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary);
    m_verdict->setWordWrap(true);
    m_verdict->lines(3);
    body()->addWidget(m_verdict);
    body()->addWidget(new widgets::Button(widgets::localAction(this, tr("Open a file…"), [this] { openFile(); }),
                                          theme::ButtonKind::Quiet, this),
                      0, Qt::AlignLeft);
    setPanelSize({760, 640});
    addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [this] { cancel(); });
    m_do = addChoice(tr("Show the plan"), theme::ButtonKind::Primary, [this] {
        m_do->setEnabled(false);
        setEditable(false); // The plan is of what the form shows now.
        emit requested(wanted());
    });
    connect(this, &Dialog::resumed, this, [this] {
        setEditable(true);
        m_do->setEnabled(true);
    });
    m_timer = new QTimer(this);
    m_timer->setSingleShot(true);
    m_timer->setInterval(kDebounceMs);
    connect(m_timer, &QTimer::timeout, this, [this] { ask(); });
    connect(m_subject, &QLineEdit::textChanged, this, [this] { edited(); });
    connect(m_type, &QComboBox::currentIndexChanged, this, [this] { edited(); });
    connect(m_type, &QComboBox::activated, this, [this] { m_typeIsChosen = true; });
    connect(m_text, &widgets::CodeEditor::pasted, this, [this] { recognizeType(); });
    connect(m_text, &QPlainTextEdit::textChanged, this, [this] { edited(); });
    connect(m_references, &QPlainTextEdit::textChanged, this, [this] { edited(); });
    if (!subject.isEmpty())
        form->setRowVisible(m_subject, false);
    m_start = wanted();
    edited();
    (subject.isEmpty() ? static_cast<QWidget*>(m_subject) : m_text)->setFocus();
}

AddSchema SchemaDialog::wanted() const {
    return {m_subject->text().trimmed(),
            {m_type->currentData().toString(), m_text->text().trimmed().toUtf8(),
             referencesIn(m_references->toPlainText())}};
}

void SchemaDialog::resume(const AddSchema& typed) {
    m_subject->setText(typed.subject);
    m_type->setCurrentIndex(m_type->findData(typed.schema.type));
    m_text->setText(QString::fromUtf8(typed.schema.text));
    m_references->setPlainText(referencesText(typed.schema.references));
}

void SchemaDialog::setEditable(bool on) {
    m_subject->setReadOnly(!on);
    m_type->setEnabled(on);
    m_text->setReadOnly(!on);
    m_references->setReadOnly(!on);
}

void SchemaDialog::setRefused(const models::Error& error) {
    setEditable(true);
    m_do->setEnabled(true);
    m_verdict->setInk(theme::Ink::Bad);
    m_verdict->setText(shell::failureSentence(error));
}

void SchemaDialog::keyPressEvent(QKeyEvent* event) {
    event->key() == Qt::Key_Escape ? cancel() : Dialog::keyPressEvent(event);
}

void SchemaDialog::cancel() {
    const auto typed = wanted().schema;
    if (typed.text == m_start.schema.text && typed.references == m_start.schema.references)
        return dismiss();
    auto* question = new Dialog(tr("Discard this schema?"), tr("It has not been registered."), this);
    connect(this, &QObject::destroyed, question, &QObject::deleteLater);
    question->addChoice(tr("Discard"), theme::ButtonKind::Normal, [this, question] {
        question->dismiss();
        emit discarded();
        dismiss();
    });
    question->addChoice(tr("Keep editing"), theme::ButtonKind::Primary, [question] { question->dismiss(); });
    question->open();
}

void SchemaDialog::recognizeType() {
    if (const int index = m_type->findData(recognizeSchemaType(m_text->text())); index >= 0)
        m_type->setCurrentIndex(index);
}

void SchemaDialog::edited() {
    m_text->setSyntax(m_type->currentData() == u"PROTOBUF"_s ? widgets::Syntax::Protobuf : widgets::Syntax::Json);
    ++m_asked;
    m_do->setEnabled(false);
    const auto change = wanted();
    m_verdict->setInk(theme::Ink::Secondary);
    if (change.subject.isEmpty() || change.schema.text.isEmpty()) {
        m_verdict->setText(change.subject.isEmpty() ? tr("Enter a subject.") : tr("Enter or open a schema."));
        m_text->setProblems({});
        m_timer->stop();
        return;
    }
    m_verdict->setText(tr("Checking…"));
    m_timer->start();
}

void SchemaDialog::ask() {
    if (!m_typeIsChosen)
        recognizeType();
    m_timer->stop();
    const auto change = wanted();
    m_text->setProblems(m_text->syntax() == widgets::Syntax::Json ? jsonSyntaxProblems(m_text->text().toUtf8())
                                                                  : QList<widgets::TextProblem>());
    m_catalog->check(change.subject, change.schema, this,
                     [this, asked = m_asked](const models::Result<QStringList>& answer) {
                         if (asked != m_asked)
                             return;
                         const bool good = answer && answer->isEmpty();
                         m_do->setEnabled(good);
                         m_verdict->setInk(good ? theme::Ink::Good : theme::Ink::Bad);
                         m_verdict->setText(!answer ? shell::failureSentence(answer.error())
                                            : good  ? tr("The registry would accept it.")
                                                    : answer->join(u'\n'));
                     });
}

void SchemaDialog::openFile() {
    const QString path = QFileDialog::getOpenFileName(this, tr("Open a schema"), {},
                                                      tr("Schemas (*.avsc *.proto *.json);;All files (*)"));
    if (path.isEmpty())
        return;
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly) || file.size() > kFileMax) {
        m_verdict->setInk(theme::Ink::Bad);
        m_verdict->setText(file.isOpen() ? tr("%1 is larger than 1 MB, too large for a registry.").arg(path)
                                         : tr("%1 cannot be read: %2").arg(path, file.errorString()));
        return;
    }
    m_type->setCurrentIndex(path.endsWith(u".proto") ? 1 : path.endsWith(u".avsc") ? 0 : m_type->currentIndex());
    const QByteArray content = file.readAll();
    QStringDecoder decode(QStringConverter::encodingForData(content, u'{').value_or(QStringConverter::Utf8));
    m_text->replaceText(decode(content));
    recognizeType();
}

} // namespace ui::schemas
