/** Is this a page of the platform, of any build? Only they have a nonce for styles (`pageHeaders`); a gateway's page has none. */
export const isPlatformPage = ({ ok, headers }: Response): boolean =>
  ok && (headers.get('content-security-policy') ?? '').includes("style-src 'self' 'nonce-")
