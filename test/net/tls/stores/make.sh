#!/usr/bin/env bash
# Writes the key stores of this folder again, with Java's keytool and with openssl. Unless it says otherwise,
# each has the password changeit.
set -euo pipefail
cd "$(dirname "$0")"
rm -f ./*.p12 ./*.jks ./*.jceks
days=36500
store=(-storepass changeit -keypass changeit -validity $days)
for key in rsa:2048 ec:256; do
  name=${key%:*}
  keytool -genkeypair -keystore authority.tmp -alias ca -dname "CN=ca $name" -keyalg "$name" -keysize "${key#*:}" \
    -ext bc:c=ca:true -ext ku:c=keyCertSign -storetype PKCS12 "${store[@]}"
  keytool -genkeypair -keystore "keytool-$name.p12" -alias one -dname "CN=one,O=$name" -keyalg "$name" -keysize "${key#*:}" \
    -storetype PKCS12 "${store[@]}"
  keytool -certreq -keystore "keytool-$name.p12" -alias one -storepass changeit |
    keytool -gencert -keystore authority.tmp -alias ca -storepass changeit -validity $days -ext san=dns:localhost >own.tmp
  keytool -exportcert -rfc -keystore authority.tmp -alias ca -storepass changeit >ca.tmp
  keytool -importcert -noprompt -keystore "keytool-$name.p12" -alias ca -file ca.tmp -storepass changeit
  keytool -importcert -noprompt -keystore "keytool-$name.p12" -alias one -file own.tmp -storepass changeit
  keytool -importcert -noprompt -keystore "truststore-$name.p12" -storetype PKCS12 -alias ca -file ca.tmp -storepass changeit
  openssl pkcs12 -in "keytool-$name.p12" -nodes -passin pass:changeit -out all.tmp
  openssl pkcs12 -export -in all.tmp -passout pass:changeit -out "openssl-$name.p12"
  rm -f ./*.tmp
done
keytool -genkeypair -keystore old.jks -alias one -dname CN=one -keyalg ec -keysize 256 -storetype JKS "${store[@]}"

# Copies in other formats. In keytool-rsa.jks and key-password.p12, the key has the password key-secret.
copy=(keytool -importkeystore -srcstorepass changeit -deststorepass changeit)
"${copy[@]}" -srckeystore keytool-rsa.p12 -destkeystore keytool-rsa.jks -deststoretype JKS
keytool -keypasswd -keystore keytool-rsa.jks -alias one -storepass changeit -new key-secret
"${copy[@]}" -srckeystore truststore-rsa.p12 -destkeystore truststore-rsa.jks -deststoretype JKS
"${copy[@]}" -srckeystore truststore-ec.p12 -destkeystore truststore-ec.jceks -deststoretype JCEKS
"${copy[@]}" -srckeystore keytool-ec.p12 -destkeystore java-8.p12 -J-Dkeystore.pkcs12.legacy
"${copy[@]}" -srckeystore truststore-ec.p12 -destkeystore no-password.p12 \
  -J-Dkeystore.pkcs12.certProtectionAlgorithm=NONE -J-Dkeystore.pkcs12.macAlgorithm=NONE
cp keytool-ec.p12 secret-key.p12
keytool -genseckey -keystore secret-key.p12 -alias aes -keyalg AES -keysize 128 -storepass changeit
# keytool gives all keys in a PKCS12 store the password of the store. Java's library does not.
jshell -s - <<'JAVA'
var password = "changeit".toCharArray();
var store = java.security.KeyStore.getInstance(new File("keytool-ec.p12"), password);
store.setKeyEntry("one", store.getKey("one", password), "key-secret".toCharArray(), store.getCertificateChain("one"));
try (var out = new FileOutputStream("key-password.p12")) { store.store(out, password); }
JAVA

# Passwords beyond ASCII: grüße§€.
openssl pkcs12 -in keytool-ec.p12 -nodes -passin pass:changeit -out all.tmp
openssl pkcs12 -export -in all.tmp -passout 'pass:grüße§€' -out unicode.p12
openssl pkcs12 -export -legacy -in all.tmp -passout 'pass:grüße§€' -out unicode-legacy.p12
LC_ALL=C.UTF-8 keytool -genkeypair -keystore unicode.jks -storetype JKS -alias one -dname CN=one -keyalg ec \
  -storepass 'grüße§€' -keypass 'grüße§€' -validity $days

# Other types of keys and signatures. Each certificate signs itself.
new=(keytool -genkeypair -alias one -dname CN=one "${store[@]}")
"${new[@]}" -keystore ed25519.jks -storetype JKS -keyalg Ed25519
"${new[@]}" -keystore pss-key.jks -storetype JKS -keyalg RSASSA-PSS -keysize 2048
"${new[@]}" -keystore pss-key.p12 -keyalg RSASSA-PSS -keysize 2048
openssl req -x509 -newkey rsa:2048 -nodes -keyout all.tmp -out own.tmp -subj /CN=one -days $days \
  -sigopt rsa_padding_mode:pss -sigopt rsa_pss_saltlen:20 -sha256
openssl pkcs12 -export -inkey all.tmp -in own.tmp -passout pass:changeit -out pss-signature.p12
rm -f ./*.tmp
