#include "models/masking/stored_content.h"

#include "models/masking/saved_masks.h"

namespace models::masking {

bool mayStoreContent(bool isProduction, const Masks& masks) {
    return !mustForgetContent(isProduction, masks) && masks.problem.isEmpty();
}

bool mustForgetContent(bool isProduction, const Masks& masks) {
    return isProduction || !masks.rules.isEmpty();
}

bool mayStoreContent(const operations::Context& context) {
    const auto source = context.backend<MaskSource>();
    const bool isProduction = context.cluster().production;
    return !isProduction && source && mayStoreContent(isProduction, (*source)->load(true));
}

} // namespace models::masking
