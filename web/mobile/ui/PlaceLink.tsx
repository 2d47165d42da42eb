import { type CrossAppLinkProps, CrossAppLink } from '../../shared/CrossAppLink.tsx'

/** Link that uses the router for mobile pages, and a full page load for the console, which also works on phones. */
export const PlaceLink = (link: CrossAppLinkProps) => <CrossAppLink {...link} path={link.href.startsWith('/console') ? null : link.href} />
