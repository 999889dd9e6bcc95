// An OpenID provider on loopback. Its login page has a link for each person, and asks for no password.
// Usage: node provider.mjs PORT CLIENT_SECRET REDIRECT_URI...

import { generateKeyPairSync, randomUUID } from "node:crypto";
import { createServer } from "node:http";
import Provider from "oidc-provider";

const [port, secret, ...redirectUris] = process.argv.slice(2);
const ISSUER = `http://127.0.0.1:${port}`;

/** @type {Record<string, string[]>} */
const GROUPS = {
  alice: ["/admins"], bob: ["/staff", "/team-shop", "/owners-cart"], carol: ["/team-shop"], guest: ["/guests"],
};

const provider = new Provider(ISSUER, {
  clients: [
    { client_id: "rollcall", client_secret: secret, redirect_uris: redirectUris },
    { client_id: "without-secret", token_endpoint_auth_method: "none", redirect_uris: redirectUris },
  ],
  // Only userinfo has these claims. The ID token lacks them.
  claims: { profile: ["preferred_username", "groups"], email: ["email"] },
  findAccount: (_, id) => {
    const name = id.replace("id-", "");
    return { accountId: id, claims: () => ({ sub: id, preferred_username: name, groups: GROUPS[name] }) };
  },
  jwks: { keys: [generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey.export({ format: "jwk" })] },
  cookies: { keys: [randomUUID()] },
  pkce: { required: () => true },
  // The built-in pages load a font from the internet.
  features: { devInteractions: { enabled: false } },
  renderError: (context, error) => {
    context.body = error;
  },
});

/** @param {import("node:http").IncomingMessage} request @param {import("node:http").ServerResponse} response */
async function interact(request, response) {
  const choice = new URL(request.url ?? "", ISSUER).searchParams.get("choice");
  if (choice === null) {
    response.setHeader("Content-Type", "text/html");
    response.end([...Object.keys(GROUPS), "cancel"].map((name) => `<p><a href="?choice=${name}">${name}</a>`).join(""));
  } else if (choice === "cancel") {
    await provider.interactionFinished(request, response, { error: "access_denied", error_description: "cancelled" });
  } else {
    const { params } = await provider.interactionDetails(request, response);
    const login = { accountId: `id-${choice}` };
    const grant = new provider.Grant({ ...login, clientId: String(params.client_id) });
    grant.addOIDCScope(String(params.scope));
    await provider.interactionFinished(request, response, { login, consent: { grantId: await grant.save() } });
  }
}

const serve = provider.callback();
createServer((request, response) => (request.url?.startsWith("/interaction/") ? interact : serve)(request, response))
  .listen(Number(port), "127.0.0.1", () => console.log("listening"));
