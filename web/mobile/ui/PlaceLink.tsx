import { type CrossAppLinkProps, CrossAppLink } from '../../shared/CrossAppLink.tsx'

/** Link that uses the router for mobile pages, and a full page load for the console and the manual. */
export const PlaceLink = (link: CrossAppLinkProps) => (
  <CrossAppLink {...link} path={/^\/(console|help|exhibition)\b/.test(link.href) ? null : link.href} />
)
