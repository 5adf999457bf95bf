#include "app/desktop/welcome_page.h"

#include "app/desktop/sample.h"
#include "ui/connections/form_parts.h"
#include "ui/connections/paste_box.h"
#include "ui/localcluster/start_cluster_dialog.h"
#include "ui/theme/icons.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/flow_layout.h"
#include "ui/widgets/label.h"

#include <QCheckBox>
#include <QFormLayout>
#include <QPainter>
#include <QScrollArea>
#include <QStyle>

namespace app::desktop {

using namespace Qt::StringLiterals;
using ui::theme::ButtonKind;
using ui::theme::Face;
using ui::theme::Ink;
using ui::widgets::Button;
using ui::widgets::localAction;
using ui::widgets::PlainLabel;

namespace {

constexpr int kWelcomeWidthMax = 1180;
constexpr int kWelcomeMargin = 16;

class IconMark : public QWidget {
public:
    IconMark(QString name, int size, bool isAccent, QWidget* parent)
        : QWidget(parent)
        , m_name(std::move(name))
        , m_isAccent(isAccent) {
        setFixedSize(size, size);
    }

protected:
    void paintEvent(QPaintEvent*) override {
        const auto& theme = ui::theme::of(this);
        QPainter painter(this);
        ui::theme::drawIcon(&painter, rect(), m_name, m_isAccent ? theme.accent : theme.ink2);
    }

private:
    QString m_name;
    bool m_isAccent;
};

PlainLabel* wrappingLabel(const QString& text, QWidget* parent, Face face, Ink ink) {
    auto* label = new PlainLabel(text, parent, face, ink);
    label->setWordWrap(true);
    return label;
}

/// Every card ends with a button of the same kind, at the same height.
void endCard(QBoxLayout* card, QAction* action) {
    auto* button = new Button(action, ButtonKind::Normal, card->parentWidget());
    button->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    card->addStretch(1);
    card->addWidget(button);
}

} // namespace

WelcomePage::WelcomePage(ui::shell::PageContext& context, const models::localcluster::LocalClusterService& local,
                         WelcomeChoices choices, QWidget* parent)
    : Page(context, parent)
    , m_local(local)
    , m_choices(std::move(choices)) {
    auto* scroll = ui::widgets::pageScroll(this);
    (new QVBoxLayout(this))->addWidget(scroll);
    layout()->setContentsMargins(0, 0, 0, 0);
    m_content = scroll->widget();
    auto* down = new QVBoxLayout(m_content);
    down->setSpacing(6);
    down->addStretch(2);
    down->addWidget(new IconMark(u"beetle"_s, 40, true, m_content), 0, Qt::AlignHCenter);
    auto* title = wrappingLabel(tr("A workbench for Apache Kafka"), m_content, Face::Figure, Ink::Primary);
    title->setAlignment(Qt::AlignHCenter);
    down->addWidget(title);
    down->addSpacing(14);
    m_cards = ui::widgets::cardRow();
    down->addLayout(m_cards);
    addConnectCard();
    addSampleCard();
    addClusterCard();
    down->addSpacing(10);
    auto* others = new QHBoxLayout;
    others->addStretch(1);
    for (const auto& id : {u"file.open"_s, u"file.importTeam"_s})
        if (auto* action = context.actions().find(id))
            others->addWidget(new Button(action, ButtonKind::Quiet, m_content));
    others->addStretch(1);
    down->addLayout(others);
    down->addStretch(3);
    open({});
}

QBoxLayout* WelcomePage::addCard(const QString& icon, const QString& title, const QString& text) {
    auto* card = new ui::widgets::Card(m_content);
    card->setAccessibleName(title);
    m_cards->addWidget(card, 1);
    QBoxLayout* body = card->body();
    body->setContentsMargins(18, 18, 18, 18);
    body->setSpacing(8);
    body->addWidget(new IconMark(icon, 22, true, card));
    body->addWidget(wrappingLabel(title, card, Face::Title, Ink::Primary));
    body->addWidget(wrappingLabel(text, card, Face::Text, Ink::Secondary));
    body->addSpacing(4);
    return body;
}

void WelcomePage::addConnectCard() {
    auto* body =
        addCard(u"connector"_s, tr("Connect to a cluster"), tr("Samsa fills in the form from what you paste."));
    QWidget* card = body->parentWidget();
    auto* box = new ui::connections::PasteBox(card);
    m_box = box;
    box->setFixedHeight(ui::theme::scaled(this, 132));
    body->addWidget(box);
    auto* problem = ui::connections::makeNote(card, Ink::Bad);
    body->addWidget(problem);
    auto* production = new QCheckBox(tr("This is production"), card);
    production->setToolTip(tr("A production cluster starts locked, so that nothing is changed by accident."));
    body->addWidget(production);
    auto* others = new ui::widgets::FlowLayout(0);
    body->addLayout(others);
    others->addWidget(
        new Button(localAction(this, tr("Choose a file…"), [box] { box->chooseFile(); }), ButtonKind::Quiet, card));
    if (auto* find = context().actions().find(u"file.findClusters"_s))
        others->addWidget(new Button(find, ButtonKind::Quiet, card));
    auto* go = localAction(this, tr("Connect…"), [this, box, production] {
        const QString text = box->toPlainText();
        box->clear(); // It may contain a password.
        m_choices.connect(text, production->isChecked());
    });
    go->setEnabled(m_choices.connect != nullptr);
    endCard(body, go);
    connect(box, &ui::connections::PasteBox::submitted, go, &QAction::trigger);
    connect(box, &ui::connections::PasteBox::failed, problem, std::bind_front(ui::connections::showNote, problem));
    connect(box, &QPlainTextEdit::textChanged, problem, &QWidget::hide);
}

void WelcomePage::addSampleCard() {
    auto* body = addCard(u"play"_s, tr("Try the sample"), tr("A small shop with live orders."));
    QWidget* card = body->parentWidget();
    auto* list = new QGridLayout;
    list->setHorizontalSpacing(10);
    list->setVerticalSpacing(10);
    list->setColumnStretch(1, 1);
    body->addLayout(list);
    int row = 0;
    for (const auto& story : sampleStories()) {
        list->addWidget(new IconMark(story.icon, 16, false, card), row, 0);
        list->addWidget(wrappingLabel(story.title, card, Face::Text, Ink::Primary), row, 1);
        ++row;
    }
    endCard(body, localAction(this, tr("Start the sample"),
                              [this] { context().actions().find(u"file.startDemo"_s)->trigger(); }));
}

void WelcomePage::addClusterCard() {
    auto* body =
        addCard(u"brokers"_s, tr("Start an empty cluster"), tr("Brokers on this computer, for your own application."));
    QWidget* card = body->parentWidget();
    auto* form = ui::widgets::formLayout();
    body->addLayout(form);
    m_name = new QLineEdit(card);
    m_name->setAccessibleName(tr("Name"));
    ui::widgets::setMono(m_name);
    form->addRow(tr("Name"), m_name);
    auto* brokers = new ui::widgets::SegmentedChoice({u"1"_s, u"3"_s, u"5"_s}, card);
    brokers->setAccessibleName(tr("Brokers"));
    brokers->setCurrent(1);
    form->addRow(tr("Brokers"), brokers);
    m_nameProblem = ui::connections::makeNote(card, Ink::Bad);
    body->addWidget(m_nameProblem);
    body->addWidget(ui::widgets::hairline(card));
    auto* registry = new QCheckBox(tr("Schema registry"), card);
    registry->setChecked(true);
    auto* secure = new QCheckBox(tr("TLS, users and ACLs"), card);
    body->addWidget(registry);
    body->addWidget(secure);
    const auto options = [=, this] {
        models::localcluster::StartOptions wanted;
        wanted.name = m_name->text().trimmed();
        wanted.brokers = 1 + 2 * brokers->current();
        wanted.registry = registry->isChecked();
        wanted.secure = secure->isChecked();
        return wanted;
    };
    auto* more = localAction(this, tr("More settings…"), [this, options] { m_choices.startByForm(options()); });
    body->addWidget(new Button(more, ButtonKind::Quiet, card), 0, Qt::AlignLeft);
    m_start = localAction(this, tr("Start the cluster"), [this, options] {
        checkName(); // Somebody may have made such a cluster meanwhile.
        if (m_start->isEnabled())
            m_choices.start(options());
    });
    endCard(body, m_start);
    connect(m_name, &QLineEdit::textChanged, this, &WelcomePage::checkName);
    connect(m_name, &QLineEdit::returnPressed, m_start, &QAction::trigger);
}

QSet<QString> WelcomePage::takenNames() const {
    QSet<QString> names;
    for (const auto& cluster : m_local.clusters())
        names.insert(cluster.name);
    return names;
}

void WelcomePage::checkName() {
    const QString name = m_name->text().trimmed();
    const QString problem = ui::localcluster::nameProblem(name, takenNames());
    ui::connections::showNote(m_nameProblem, problem);
    m_start->setEnabled(!name.isEmpty() && problem.isEmpty());
}

void WelcomePage::open(const ui::shell::Location&) {
    m_name->setText(ui::localcluster::freeName(u"dev"_s, takenNames()));
    checkName();
}

/// The cards stand side by side while all three can be as wide as the widest needs.
void WelcomePage::resizeEvent(QResizeEvent* event) {
    Page::resizeEvent(event);
    int widest = 0;
    for (int i = 0; i < m_cards->count(); ++i)
        widest = std::max(widest, m_cards->itemAt(i)->minimumSize().width());
    const int room = width() - style()->pixelMetric(QStyle::PM_ScrollBarExtent) - 2 * kWelcomeMargin;
    m_cards->setDirection(3 * widest + 2 * m_cards->spacing() <= room ? QBoxLayout::LeftToRight
                                                                      : QBoxLayout::TopToBottom);
    const int side = std::max(kWelcomeMargin, (width() - ui::theme::scaled(this, kWelcomeWidthMax)) / 2);
    m_content->layout()->setContentsMargins(side, kWelcomeMargin, side, kWelcomeMargin);
}

} // namespace app::desktop
